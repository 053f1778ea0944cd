file_format: definition/2
imports:
  # What our signals and resources borrow from OpenTelemetry's own registry, and those that are imported below tell.
  attribute_groups:
    - registry.client
    - registry.error
    - registry.http
    - registry.jvm
    - registry.network
    - registry.otel
    - registry.otel.component
    - registry.rpc
    - registry.server
    - registry.service
    - registry.telemetry
    - registry.url
    - registry.user_agent
    - registry.user_agent.os
  # What every process tells of itself: the JVM, the SDK's own work, and the agent's API.
  metrics:
    - http.server.request.duration
    - jvm.class.*
    - jvm.cpu.*
    - jvm.gc.duration
    - jvm.memory.committed
    - jvm.memory.limit
    - jvm.memory.used
    - jvm.memory.used_after_last_gc
    - jvm.thread.count
    - otel.sdk.exporter.log.exported
    - otel.sdk.exporter.log.inflight
    - otel.sdk.exporter.metric_data_point.exported
    - otel.sdk.exporter.metric_data_point.inflight
    - otel.sdk.exporter.operation.duration
    - otel.sdk.exporter.span.exported
    - otel.sdk.exporter.span.inflight
    - otel.sdk.log.*
    - otel.sdk.metric_reader.*
    - otel.sdk.processor.log.*
    - otel.sdk.processor.span.processed
    - otel.sdk.processor.span.queue.*
    - otel.sdk.span.live
    - otel.sdk.span.started
  spans: [span.http.server]
  # What every resource says beside who the agent is.
  entities: [service, service.instance, telemetry.sdk]
