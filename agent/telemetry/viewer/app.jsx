// Shows the dashboards that settings.json lists, such as /?dashboard=murmur-overview. `murmur dev --observe` serves both.
import { Box, CssBaseline, GlobalStyles, Link, Stack, Tab, Tabs, ThemeProvider, Typography } from "@mui/material";
import { ChartsProvider, generateChartsTheme, getTheme, SnackbarProvider } from "@perses-dev/components";
import {
  Dashboard,
  DashboardProvider,
  DatasourceStoreProvider,
  VariableList,
  VariableProviderWithQueryParams,
} from "@perses-dev/dashboards";
import {
  PluginRegistry,
  TimeRangeContext,
  TimeRangeControls,
  TimeRangeProviderWithQueryParams,
  useInitialRefreshInterval,
  useInitialTimeRange,
  usePluginBuiltinVariableDefinitions,
  useTimeRange,
} from "@perses-dev/plugin-system";
import { QueryClient, QueryClientProvider, useQueryClient } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { createRoot } from "react-dom/client";
import { BrowserRouter } from "react-router-dom";
import { QueryParamProvider, StringParam, useQueryParam, withDefault } from "use-query-params";
import { ReactRouter6Adapter } from "use-query-params/adapters/react-router-6";
import { convert } from "./convert.js";
import { pluginLoader } from "./plugins.jsx";

const FIRST = "murmur-overview";
const DASHBOARD_PARAM = withDefault(StringParam, FIRST);
const PLUGIN_KINDS = { Panel: "TimeSeriesChart", TimeSeriesQuery: "PrometheusTimeSeriesQuery" };
const PALETTE = "#1f77b4 #ff7f0e #2ca02c #d62728 #9467bd #8c564b #e377c2 #17becf #bcbd22 #7f7f7f".split(" ");

/** Perses leaves no room below the labels of a time axis, so they are moved up. */
const CHARTS = { color: PALETTE, timeAxis: { axisLabel: { margin: 12, padding: [-4, 0, 4, 0] } } };

/** Two lines then fit into the fixed height of a legend. */
const COMPACT_LEGENDS = {
  "[role=listitem] .MuiListItemText-root": { margin: 0 },
  "ul:has(> [role=listitem])": { marginTop: 4 },
};

/** Each dashboard defines its data source, so none is shared. */
const SHARED_DATASOURCES = {
  getDatasource: async () => undefined,
  getGlobalDatasource: async () => undefined,
  listDatasources: async () => [],
  listGlobalDatasources: async () => [],
};

/**
 * Skips a refresh while queries are running. Perses refreshes on a timer and discards their results, so a dashboard that
 * takes longer than the interval would never appear.
 */
function SkipOverlappingRefresh({ children }) {
  const queries = useQueryClient();
  const latest = useTimeRange();
  const [{ seen, shown }, setState] = useState({ seen: latest, shown: latest });
  if (latest !== seen) {
    const choice = ({ timeRange, refreshInterval }) => JSON.stringify([timeRange, refreshInterval]);
    const skip = queries.isFetching() > 0 && choice(latest) === choice(shown);
    setState({ seen: latest, shown: skip ? shown : latest });
  }
  return <TimeRangeContext.Provider value={shown}>{children}</TimeRangeContext.Provider>;
}

/** The filters and the time range are in the URL, so they stay when the dashboard changes. */
function Page({ resource }) {
  const { duration, refreshInterval, variables } = resource.spec;
  const timeRange = useInitialTimeRange(duration);
  const refresh = useInitialRefreshInterval(refreshInterval);
  const { data: builtins } = usePluginBuiltinVariableDefinitions();
  if (!builtins) {
    return null;
  }
  return (
    <DatasourceStoreProvider dashboardResource={resource} datasourceApi={SHARED_DATASOURCES}>
      <DashboardProvider initialState={{ dashboardResource: resource }}>
        <TimeRangeProviderWithQueryParams initialTimeRange={timeRange} initialRefreshInterval={refresh}>
          <SkipOverlappingRefresh>
            <VariableProviderWithQueryParams
              initialVariableDefinitions={variables}
              builtinVariableDefinitions={builtins}
            >
              <Stack direction="row" flexWrap="wrap" justifyContent="space-between" alignItems="center" py={1.5}>
                <Stack direction="row" flexWrap="wrap" gap={1}>
                  <VariableList />
                </Stack>
                <TimeRangeControls />
              </Stack>
              <Dashboard />
            </VariableProviderWithQueryParams>
          </SkipOverlappingRefresh>
        </TimeRangeProviderWithQueryParams>
      </DashboardProvider>
    </DatasourceStoreProvider>
  );
}

function Viewer({ settings, dashboards }) {
  const [uid, setUid] = useQueryParam("dashboard", DASHBOARD_PARAM);
  const shown = dashboards.find((dashboard) => dashboard.uid === uid) ?? dashboards[0];
  const resource = useMemo(() => convert(shown, settings), [shown, settings]);
  return (
    <Box px={2}>
      <Stack component="nav" direction="row" alignItems="center" spacing={2} borderBottom={1} borderColor="divider">
        <Typography variant="h2">Murmur</Typography>
        <Tabs
          value={shown.uid}
          onChange={(_, next) => setUid(next)}
          variant="scrollable"
          scrollButtons={false}
          sx={{ flexGrow: 1 }}
        >
          {dashboards.map(({ uid, title }) => (
            <Tab key={uid} value={uid} label={title.replace("Murmur / ", "")} sx={{ textTransform: "none", px: 1.5 }} />
          ))}
        </Tabs>
        <Link href={settings.alerts}>Alerts</Link>
        {settings.jaeger && <Link href={settings.jaeger}>Jaeger</Link>}
      </Stack>
      <Page key={shown.uid} resource={resource} />
    </Box>
  );
}

async function fetchJson(path) {
  const response = await fetch(path);
  if (!response.ok) {
    throw new Error(`${path} responded with ${response.status}`);
  }
  return response.json();
}

async function start(element) {
  const settings = await fetchJson("settings.json");
  const dashboards = await Promise.all(settings.dashboards.map(fetchJson));
  dashboards.sort((one, other) => (other.uid === FIRST) - (one.uid === FIRST));
  const theme = getTheme(matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
  // Prometheus is on loopback, so queries must not pause while the machine is offline.
  const options = { networkMode: "always", retry: false, refetchOnWindowFocus: false };
  // Each refresh makes new queries, which would empty the panels until they end.
  const queries = new QueryClient({ defaultOptions: { queries: { ...options, keepPreviousData: true } } });
  createRoot(element).render(
    <BrowserRouter>
      <QueryParamProvider adapter={ReactRouter6Adapter}>
        <QueryClientProvider client={queries}>
          <ThemeProvider theme={theme}>
            <CssBaseline />
            <GlobalStyles styles={COMPACT_LEGENDS} />
            <ChartsProvider chartsTheme={generateChartsTheme(theme, { echartsTheme: CHARTS })}>
              <SnackbarProvider>
                <PluginRegistry pluginLoader={pluginLoader} defaultPluginKinds={PLUGIN_KINDS}>
                  <Viewer settings={settings} dashboards={dashboards} />
                </PluginRegistry>
              </SnackbarProvider>
            </ChartsProvider>
          </ThemeProvider>
        </QueryClientProvider>
      </QueryParamProvider>
    </BrowserRouter>,
  );
}

const root = document.getElementById("root");
start(root).catch((error) => {
  root.textContent = `The dashboards cannot be loaded: ${error.message}`;
});
