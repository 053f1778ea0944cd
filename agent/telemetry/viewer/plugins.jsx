// The plugins of Perses, with the two behaviours of Grafana that the dashboards rely on.
import { Stack, Typography } from "@mui/material";
import { dynamicImportPluginLoader } from "@perses-dev/plugin-system";
import * as prometheus from "@perses-dev/prometheus-plugin";
import * as stat from "@perses-dev/stat-chart-plugin";
import * as history from "@perses-dev/status-history-chart-plugin";
import * as series from "@perses-dev/timeseries-chart-plugin";

/** Shows the panel's own text for an empty result, which tells "none" from "unknown". */
function withNoValue(plugin) {
  const Chart = plugin.PanelComponent;
  // biome-ignore lint/correctness/noComponentHookFactories: this runs once for each plugin, not during rendering
  const PanelComponent = (props) =>
    props.queryResults.some(({ data }) => data.series.length > 0) ? (
      <Chart {...props} />
    ) : (
      <Stack height="100%" alignItems="center" justifyContent="center">
        <Typography color="text.secondary">{props.spec.noValue}</Typography>
      </Stack>
    );
  return { ...plugin, PanelComponent };
}

const modules = [
  prometheus,
  { ...series, TimeSeriesChart: withNoValue(series.TimeSeriesChart) },
  { ...history, StatusHistoryChart: withNoValue(history.StatusHistoryChart) },
  // A stale value would look healthy while no metrics arrive.
  { ...stat, StatChart: { ...withNoValue(stat.StatChart), queryOptions: { mode: "instant" } } },
];

export const pluginLoader = dynamicImportPluginLoader(
  modules.map((module) => ({ resource: module.getPluginModule(), importPlugin: async () => module })),
);
