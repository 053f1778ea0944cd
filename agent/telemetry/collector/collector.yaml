# A Collector for a swarm on this machine. It receives OTLP from agents, exposes their metrics and span metrics to
# Prometheus, and prints each event and warning. Build it from builder.yaml: see docs/operate/observability.md.
#
#   otelcol --config=collector.yaml
#
# To store traces and logs, add an exporter in a second file. The Collector merges the files.
#
#   exporters: {otlp_http/traces: {endpoint: "http://127.0.0.1:4319"}}
#   service: {pipelines: {traces: {exporters: [span_metrics, otlp_http/traces]}, logs: {exporters: [otlp_http/traces]}}}
#
#   otelcol --config=collector.yaml --config=traces.yaml

extensions:
  # http://127.0.0.1:13133 returns 200 once all pipelines are running.
  health_check: {endpoint: "127.0.0.1:13133"}

receivers:
  otlp:
    protocols:
      # The agents' `telemetry.endpoint`: http://127.0.0.1:4318
      http: {endpoint: "127.0.0.1:4318"}
      grpc: {endpoint: "127.0.0.1:4317"}

processors:
  # First in every OTLP pipeline. Rejects data above half of the machine's memory. Agents then retry, and finally drop and
  # count it.
  memory_limiter: {check_interval: 1s, limit_percentage: 50, spike_limit_percentage: 10}
  batch: {timeout: 1s}
  # Copies resource attributes to labels. Otherwise every query would need a join with target_info.
  transform/names:
    error_mode: ignore
    metric_statements:
      - set(datapoint.attributes["murmur.swarm.name"], resource.attributes["murmur.swarm.name"])
      - set(datapoint.attributes["murmur.agent.zone"], resource.attributes["murmur.agent.zone"])
      - set(datapoint.attributes["murmur.agent.name"], resource.attributes["murmur.agent.name"])
  # Aggregates span metrics per swarm. Per agent, they would have several times as many series as the agent's own metrics.
  transform/spans:
    error_mode: ignore
    metric_statements:
      - context: resource
        statements:
          - keep_keys(resource.attributes, ["service.name", "murmur.swarm.name"])
  # For a pipeline to Jaeger, which labels a span only with its service. Span metrics must not pass through it.
  transform/agents:
    error_mode: ignore
    trace_statements:
      - context: resource
        statements:
          - set(resource.attributes["service.name"], resource.attributes["murmur.agent.name"])
  # The console shows events, warnings and errors. An agent's other log lines duplicate its events.
  filter/console:
    log_conditions:
      - log.event_name == "" and log.severity_number < SEVERITY_NUMBER_WARN
  # Formats a line: time, agent, and event name or message. The exporter appends the attributes.
  transform/console:
    error_mode: ignore
    log_statements:
      - context: log
        statements:
          - set(log.body, Concat([log.severity_text, log.body], " ")) where log.event_name == ""
          - set(log.body, log.event_name) where log.event_name != ""
          - set(log.body, Concat([FormatTime(log.time, "%Y-%m-%dT%H:%M:%SZ"), resource.attributes["murmur.agent.name"], log.body], " "))
          - delete_key(log.attributes, "exception.stacktrace")
      - context: resource
        statements:
          - keep_keys(resource.attributes, ["murmur.swarm.name"])
  groupbyattrs/console: {}

connectors:
  # Rate, errors and duration of spans, by swarm, name, kind and status: traces_span_metrics_calls_total and
  # traces_span_metrics_duration_seconds. These cover only sampled operations (`telemetry.spanShare`). The agents' own
  # metrics count every operation.
  span_metrics:
    metrics_flush_interval: 15s
    metrics_expiration: 5m
    exemplars: {enabled: true, max_per_data_point: 1}
    histogram:
      unit: s
      explicit: {buckets: [1ms, 2500us, 5ms, 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 1s, 2500ms, 5s, 10s]}
    # For a small swarm, a second file can break them down by agent:
    #
    #   connectors: {span_metrics: {resource_metrics_key_attributes: [service.name, service.instance.id]}}
    #   service: {pipelines: {metrics/spans: {processors: [transform/names]}}}
    add_resource_attributes: true
    resource_metrics_key_attributes: [service.name, murmur.swarm.name]
    exclude_dimensions: [service.name, collector.instance.id]
    aggregation_cardinality_limit: 500

exporters:
  # Scrape this with `honor_labels: true`: job and instance come from the agents' service.name and service.instance.id.
  # A stopped agent's series expire after metric_expiration, which must be longer than the agents' `telemetry.interval`.
  prometheus:
    endpoint: "127.0.0.1:8889"
    enable_open_metrics: true
    without_scope_info: true
    translation_strategy: UnderscoreEscapingWithSuffixes
    metric_expiration: 45s
  # Prints swarm events to standard output.
  debug/console: {verbosity: normal, use_internal_logger: false}
  # Add this to a pipeline to inspect incoming data. `verbosity: detailed` prints all of it.
  debug: {verbosity: basic}
  nop: {}

service:
  extensions: [health_check]
  pipelines:
    traces:
      receivers: [otlp]
      processors: [memory_limiter, batch]
      exporters: [span_metrics]
    metrics:
      receivers: [otlp]
      processors: [memory_limiter, transform/names, batch]
      exporters: [prometheus]
    metrics/spans:
      receivers: [span_metrics]
      processors: [transform/spans, transform/names]
      exporters: [prometheus]
    # Complete log records. Add your logging backend's exporter here.
    logs:
      receivers: [otlp]
      processors: [memory_limiter, batch]
      exporters: [nop]
    logs/console:
      receivers: [otlp]
      processors: [memory_limiter, filter/console, transform/console, batch, groupbyattrs/console]
      exporters: [debug/console]
  telemetry:
    # The Collector's internal metrics, including rejected and dropped signals: http://127.0.0.1:8888/metrics
    metrics:
      level: normal
      readers:
        - pull: {exporter: {prometheus: {host: 127.0.0.1, port: 8888}}}
