# A Collector for a swarm on this machine: takes what agents send, shows Prometheus their metrics and those of their spans,
# and prints a line for each event and each warning.
# It is made by builder.yaml beside this file; docs/operate/observability.md says how.
#
#   otelcol --config=collector.yaml
#
# Where traces and logs are to be kept, name an exporter for them: a second file does, since files are merged.
#
#   exporters: {otlp_http/traces: {endpoint: "http://127.0.0.1:4319"}}
#   service: {pipelines: {traces: {exporters: [span_metrics, otlp_http/traces]}, logs: {exporters: [otlp_http/traces]}}}
#
#   otelcol --config=collector.yaml --config=traces.yaml

extensions:
  # http://127.0.0.1:13133 answers 200 once everything runs.
  health_check: {endpoint: "127.0.0.1:13133"}

receivers:
  otlp:
    protocols:
      # What an agent's `telemetry.endpoint` names: http://127.0.0.1:4318
      http: {endpoint: "127.0.0.1:4318"}
      grpc: {endpoint: "127.0.0.1:4317"}

processors:
  # First in every pipeline. Beyond half of the machine's memory it refuses, which agents answer by trying again, then by
  # dropping and counting.
  memory_limiter: {check_interval: 1s, limit_percentage: 50, spike_limit_percentage: 10}
  batch: {timeout: 1s}
  # Labels to choose by. Prometheus has no other way to the resource than a join with target_info.
  transform/names:
    error_mode: ignore
    metric_statements:
      - set(datapoint.attributes["murmur.swarm.name"], resource.attributes["murmur.swarm.name"])
      - set(datapoint.attributes["murmur.agent.zone"], resource.attributes["murmur.agent.zone"])
      - set(datapoint.attributes["murmur.agent.name"], resource.attributes["murmur.agent.name"])
  # Spans are counted for the swarm as a whole: by agent they would be several times the agent's own metrics.
  transform/spans:
    error_mode: ignore
    metric_statements:
      - context: resource
        statements:
          - keep_keys(resource.attributes, ["service.name", "murmur.swarm.name"])
  # For the console: events, warnings and errors. Other lines of an agent's log tell the same as its events.
  filter/console:
    log_conditions:
      - log.event_name == "" and log.severity_number < SEVERITY_NUMBER_WARN
  # The time, the agent, and the event's name or the line. The event's attributes are printed behind it.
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
  # Rate, errors and duration of every operation that is recorded as a span, by swarm, name, kind and status:
  # traces_span_metrics_calls_total and traces_span_metrics_duration_seconds. Agents record a share of what they do
  # (`telemetry.spanShare`), so these count that share; the agents' own metrics count everything.
  span_metrics:
    metrics_flush_interval: 15s
    metrics_expiration: 5m
    exemplars: {enabled: true, max_per_data_point: 1}
    histogram:
      unit: s
      explicit: {buckets: [1ms, 2500us, 5ms, 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 1s, 2500ms, 5s, 10s]}
    # For a small swarm, a second file can have them by agent:
    #
    #   connectors: {span_metrics: {resource_metrics_key_attributes: [service.name, service.instance.id]}}
    #   service: {pipelines: {metrics/spans: {processors: [transform/names]}}}
    add_resource_attributes: true
    resource_metrics_key_attributes: [service.name, murmur.swarm.name]
    exclude_dimensions: [service.name, collector.instance.id]
    aggregation_cardinality_limit: 500

exporters:
  # What Prometheus scrapes, with `honor_labels: true`: job and instance are the agents', service.name and
  # service.instance.id. A series of an agent that is gone ends after metric_expiration, which must be longer than the
  # agents' `telemetry.interval`.
  prometheus:
    endpoint: "127.0.0.1:8889"
    enable_open_metrics: true
    without_scope_info: true
    translation_strategy: UnderscoreEscapingWithSuffixes
    metric_expiration: 45s
  # What happens in the swarm, on standard output.
  debug/console: {verbosity: normal, use_internal_logger: false}
  # For a look at everything that arrives: name it in a pipeline. `verbosity: detailed` prints all of it.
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
    # Whole log records, for whatever keeps them: name it here.
    logs:
      receivers: [otlp]
      processors: [memory_limiter, batch]
      exporters: [nop]
    logs/console:
      receivers: [otlp]
      processors: [memory_limiter, filter/console, transform/console, batch, groupbyattrs/console]
      exporters: [debug/console]
  telemetry:
    # What the Collector tells of itself, where refused and dropped signals are counted: http://127.0.0.1:8888/metrics
    metrics:
      level: normal
      readers:
        - pull: {exporter: {prometheus: {host: 127.0.0.1, port: 8888}}}
