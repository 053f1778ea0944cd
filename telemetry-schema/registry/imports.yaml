file_format: definition/2
imports:
  # OpenTelemetry's attributes that our signals and resources, or the imports below, use.
  attribute_groups:
    - registry.client
    - registry.enduser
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
  # Process metrics: the JVM, the SDK itself and the agent's API.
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
  # Entities that every resource has in addition to the agent.
  entities: [service, service.instance, telemetry.sdk]
