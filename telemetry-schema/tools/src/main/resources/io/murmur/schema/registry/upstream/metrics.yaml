# Definitions of the imported metrics, from OpenTelemetry's semantic conventions 1.43.0, whose Java artifacts lack instruments
# and attributes. One test compares names and units with those artifacts. Another compares with Weaver, if it is on the PATH,
# which reads the conventions directly. © The OpenTelemetry Authors, Apache-2.0.
file_format: definition/2
metrics:
  - name: http.server.request.duration
    stability: stable
    brief: Duration of HTTP server requests.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    attributes:
      - ref: error.type
        requirement_level:
          conditionally_required: If request has ended with an error.
      - ref: http.request.method
        requirement_level: required
      - ref: http.response.status_code
        requirement_level:
          conditionally_required: If and only if one was received/sent.
      - ref: http.route
        requirement_level:
          conditionally_required: If and only if it's available
      - ref: network.protocol.name
        requirement_level:
          conditionally_required: "If not `http` and `network.protocol.version` is set."
      - ref: network.protocol.version
        requirement_level: recommended
      - ref: server.address
        requirement_level: opt_in
      - ref: server.port
        requirement_level: opt_in
      - ref: url.scheme
        requirement_level: required
      - ref: user_agent.synthetic.type
        requirement_level: opt_in
  - name: jvm.class.count
    stability: stable
    brief: Number of classes currently loaded.
    instrument: updowncounter
    unit: "{class}"
    annotations: {code_generation: {metric_value_type: int}}
  - name: jvm.class.loaded
    stability: stable
    brief: Number of classes loaded since JVM start.
    instrument: counter
    unit: "{class}"
    annotations: {code_generation: {metric_value_type: int}}
  - name: jvm.class.unloaded
    stability: stable
    brief: Number of classes unloaded since JVM start.
    instrument: counter
    unit: "{class}"
    annotations: {code_generation: {metric_value_type: int}}
  - name: jvm.cpu.count
    stability: stable
    brief: Number of processors available to the Java virtual machine.
    instrument: updowncounter
    unit: "{cpu}"
    annotations: {code_generation: {metric_value_type: int}}
  - name: jvm.cpu.recent_utilization
    stability: stable
    brief: Recent CPU utilization for the process as reported by the JVM.
    instrument: gauge
    unit: "1"
    annotations: {code_generation: {metric_value_type: double}}
  - name: jvm.cpu.time
    stability: stable
    brief: CPU time used by the process as reported by the JVM.
    instrument: counter
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
  - name: jvm.gc.duration
    stability: stable
    brief: Duration of JVM garbage collection actions.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    attributes:
      - ref: jvm.gc.action
        requirement_level: recommended
      - ref: jvm.gc.cause
        requirement_level: opt_in
      - ref: jvm.gc.name
        requirement_level: recommended
  - name: jvm.memory.committed
    stability: stable
    brief: Measure of memory committed.
    instrument: updowncounter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: jvm.memory.pool.name
        requirement_level: recommended
      - ref: jvm.memory.type
        requirement_level: recommended
  - name: jvm.memory.limit
    stability: stable
    brief: Measure of max obtainable memory.
    instrument: updowncounter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: jvm.memory.pool.name
        requirement_level: recommended
      - ref: jvm.memory.type
        requirement_level: recommended
  - name: jvm.memory.used
    stability: stable
    brief: Measure of memory used.
    instrument: updowncounter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: jvm.memory.pool.name
        requirement_level: recommended
      - ref: jvm.memory.type
        requirement_level: recommended
  - name: jvm.memory.used_after_last_gc
    stability: stable
    brief: "Measure of memory used, as measured after the most recent garbage collection event on this pool."
    instrument: updowncounter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: jvm.memory.pool.name
        requirement_level: recommended
      - ref: jvm.memory.type
        requirement_level: recommended
  - name: jvm.thread.count
    stability: stable
    brief: Number of executing platform threads.
    instrument: updowncounter
    unit: "{thread}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: jvm.thread.daemon
        requirement_level: recommended
      - ref: jvm.thread.state
        requirement_level: recommended
  - name: otel.sdk.exporter.log.exported
    stability: development
    brief: "The number of log records for which the export has finished, either successful or failed."
    instrument: counter
    unit: "{log_record}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: error.type
        requirement_level: recommended
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
      - ref: server.address
        requirement_level: recommended
      - ref: server.port
        requirement_level: recommended
  - name: otel.sdk.exporter.log.inflight
    stability: development
    brief: "The number of log records which were passed to the exporter, but that have not been exported yet (neither successful, nor failed)."
    instrument: updowncounter
    unit: "{log_record}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
      - ref: server.address
        requirement_level: recommended
      - ref: server.port
        requirement_level: recommended
  - name: otel.sdk.exporter.metric_data_point.exported
    stability: development
    brief: "The number of metric data points for which the export has finished, either successful or failed."
    instrument: counter
    unit: "{data_point}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: error.type
        requirement_level: recommended
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
      - ref: server.address
        requirement_level: recommended
      - ref: server.port
        requirement_level: recommended
  - name: otel.sdk.exporter.metric_data_point.inflight
    stability: development
    brief: "The number of metric data points which were passed to the exporter, but that have not been exported yet (neither successful, nor failed)."
    instrument: updowncounter
    unit: "{data_point}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
      - ref: server.address
        requirement_level: recommended
      - ref: server.port
        requirement_level: recommended
  - name: otel.sdk.exporter.operation.duration
    stability: development
    brief: The duration of exporting a batch of telemetry records.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    attributes:
      - ref: error.type
        requirement_level:
          conditionally_required: If operation has ended with an error
      - ref: http.response.status_code
        requirement_level: recommended
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
      - ref: rpc.response.status_code
        requirement_level: recommended
      - ref: server.address
        requirement_level: recommended
      - ref: server.port
        requirement_level: recommended
  - name: otel.sdk.exporter.span.exported
    stability: development
    brief: "The number of spans for which the export has finished, either successful or failed."
    instrument: counter
    unit: "{span}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: error.type
        requirement_level: recommended
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
      - ref: server.address
        requirement_level: recommended
      - ref: server.port
        requirement_level: recommended
  - name: otel.sdk.exporter.span.inflight
    stability: development
    brief: "The number of spans which were passed to the exporter, but that have not been exported yet (neither successful, nor failed)."
    instrument: updowncounter
    unit: "{span}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
      - ref: server.address
        requirement_level: recommended
      - ref: server.port
        requirement_level: recommended
  - name: otel.sdk.log.created
    stability: development
    brief: The number of logs submitted to enabled SDK Loggers.
    instrument: counter
    unit: "{log_record}"
    annotations: {code_generation: {metric_value_type: int}}
  - name: otel.sdk.metric_reader.collection.duration
    stability: development
    brief: The duration of the collect operation of the metric reader.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    attributes:
      - ref: error.type
        requirement_level: recommended
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
  - name: otel.sdk.processor.log.processed
    stability: development
    brief: "The number of log records for which the processing has finished, either successful or failed."
    instrument: counter
    unit: "{log_record}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: error.type
        requirement_level: recommended
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
  - name: otel.sdk.processor.log.queue.capacity
    stability: development
    brief: The maximum number of log records the queue of a given instance of an SDK Log Record processor can hold.
    instrument: updowncounter
    unit: "{log_record}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
  - name: otel.sdk.processor.log.queue.size
    stability: development
    brief: The number of log records in the queue of a given instance of an SDK log processor.
    instrument: updowncounter
    unit: "{log_record}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
  - name: otel.sdk.processor.span.processed
    stability: development
    brief: "The number of spans for which the processing has finished, either successful or failed."
    instrument: counter
    unit: "{span}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: error.type
        requirement_level: recommended
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
  - name: otel.sdk.processor.span.queue.capacity
    stability: development
    brief: The maximum number of spans the queue of a given instance of an SDK span processor can hold.
    instrument: updowncounter
    unit: "{span}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
  - name: otel.sdk.processor.span.queue.size
    stability: development
    brief: The number of spans in the queue of a given instance of an SDK span processor.
    instrument: updowncounter
    unit: "{span}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.component.name
        requirement_level: recommended
      - ref: otel.component.type
        requirement_level: recommended
  - name: otel.sdk.span.live
    stability: development
    brief: "The number of created spans with `recording=true` for which the end operation has not been called yet."
    instrument: updowncounter
    unit: "{span}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.span.sampling_result
        requirement_level: recommended
  - name: otel.sdk.span.started
    stability: development
    brief: The number of created spans.
    instrument: counter
    unit: "{span}"
    annotations: {code_generation: {metric_value_type: int}}
    attributes:
      - ref: otel.span.parent.origin
        requirement_level: recommended
      - ref: otel.span.sampling_result
        requirement_level: recommended
