// Converts a Grafana dashboard to one of Perses. It covers what the template of Murmur's dashboards generates.

const UNITS = {
  s: "seconds",
  bytes: "bytes",
  Bps: "bytes/sec",
  percentunit: "percent-decimal",
  ops: "ops/sec",
  pps: "packets/sec",
  reqps: "requests/sec",
};

const COLOURS = {
  red: "#d32f2f",
  green: "#2e7d32",
  orange: "#ed6c02",
  yellow: "#e0b400",
  gray: "#888888",
  blue: "#1976d2",
};

const colour = (name) => COLOURS[name] ?? name;

function mappings(defaults) {
  return (defaults.mappings ?? [])
    .flatMap((mapping) => Object.entries(mapping.options))
    .map(([value, to]) => ({ kind: "Value", spec: { value, result: { value: to.text, color: colour(to.color) } } }));
}

function stat(defaults, format) {
  const [base, ...steps] = defaults.thresholds?.steps ?? [];
  return {
    calculation: "last",
    format,
    valueFontSize: 24,
    mappings: mappings(defaults),
    thresholds: {
      defaultColor: colour(base?.color ?? defaults.color?.fixedColor),
      steps: steps.map((step) => ({ value: step.value, color: colour(step.color) })),
    },
  };
}

function timeline(defaults) {
  const fixed = defaults.color?.fixedColor;
  const others = fixed
    ? [{ kind: "Range", spec: { from: 0, to: Number.MAX_VALUE, result: { color: colour(fixed) } } }]
    : [];
  return { mappings: [...mappings(defaults), ...others], legend: fixed ? undefined : { position: "bottom" } };
}

function lines({ targets, fieldConfig: { defaults, overrides } }, format) {
  return {
    legend: { position: "bottom" },
    yAxis: { format, min: defaults.min },
    visual: { palette: { mode: "categorical" }, lineWidth: 1.5, pointRadius: 1.5 },
    querySettings: overrides.map(({ matcher, properties }) => ({
      queryIndex: targets.findIndex((target) => target.refId === matcher.options),
      colorMode: "fixed",
      colorValue: colour(properties.find(({ id }) => id === "color").value.fixedColor),
    })),
  };
}

function chart(panel) {
  const { defaults } = panel.fieldConfig;
  const format = { unit: UNITS[defaults.unit] ?? "decimal", shortValues: true };
  switch (panel.type) {
    case "stat":
      return { kind: "StatChart", spec: stat(defaults, format) };
    case "state-timeline":
      return { kind: "StatusHistoryChart", spec: timeline(defaults) };
    case "timeseries":
      return { kind: "TimeSeriesChart", spec: lines(panel, format) };
    default:
      throw new Error(`the panel "${panel.title}" has the unknown type ${panel.type}`);
  }
}

function convertPanel(panel) {
  const { kind, spec } = chart(panel);
  // Perses draws a border around each step of a timeline, which would hide narrow ones.
  const minStep = panel.type === "state-timeline" ? "10s" : undefined;
  return {
    kind: "Panel",
    spec: {
      display: { name: panel.title, description: panel.description },
      plugin: { kind, spec: { ...spec, noValue: panel.fieldConfig.defaults.noValue } },
      queries: panel.targets.map(({ expr, legendFormat }) => ({
        kind: "TimeSeriesQuery",
        spec: {
          plugin: { kind: "PrometheusTimeSeriesQuery", spec: { query: expr, seriesNameFormat: legendFormat, minStep } },
        },
      })),
    },
  };
}

function convertVariable({ name, label, query, allValue }) {
  const [, matcher, labelName] = query.query.match(/^label_values\((.*), *(\w+)\)$/);
  return {
    kind: "ListVariable",
    spec: {
      name,
      display: { name: label },
      allowMultiple: true,
      allowAllValue: true,
      customAllValue: allValue,
      defaultValue: "$__all",
      plugin: { kind: "PrometheusLabelValuesVariable", spec: { labelName, matchers: [matcher] } },
    },
  };
}

/** Grafana nests the panels of a collapsed row inside it, and lists those of an open row after it. */
function rows(panels) {
  const all = [];
  for (const panel of panels) {
    if (panel.type === "row") {
      all.push({ ...panel, panels: [...panel.panels] });
    } else {
      all.at(-1).panels.push(panel);
    }
  }
  return all;
}

function convertRow({ title, collapsed, gridPos, panels }) {
  const items = panels.map(({ id, gridPos: { x, y, w, h } }) => ({
    x,
    y: y - gridPos.y - 1,
    width: w,
    height: h,
    content: { $ref: `#/spec/panels/${id}` },
  }));
  return { kind: "Grid", spec: { display: { title, collapse: { open: !collapsed } }, items } };
}

export function convert(dashboard, { prometheus, scrapeInterval }) {
  const all = rows(dashboard.panels);
  const plugin = { kind: "PrometheusDatasource", spec: { directUrl: prometheus, scrapeInterval } };
  return {
    kind: "Dashboard",
    metadata: { name: dashboard.uid, project: "murmur" },
    spec: {
      display: { name: dashboard.title },
      // A swarm for development is minutes old.
      duration: "5m",
      refreshInterval: "5s",
      variables: dashboard.templating.list.filter(({ type }) => type === "query").map(convertVariable),
      panels: Object.fromEntries(all.flatMap((row) => row.panels).map((panel) => [panel.id, convertPanel(panel)])),
      layouts: all.map(convertRow),
      datasources: { prometheus: { default: true, plugin } },
    },
  };
}
