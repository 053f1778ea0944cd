# Opens the listeners of collector.yaml to other containers. They have no authentication, so do not publish them further.
#
#   otelcol --config=collector.yaml --config=container.yaml
extensions:
  health_check: {endpoint: "0.0.0.0:13133"}
receivers:
  otlp:
    protocols:
      http: {endpoint: "0.0.0.0:4318"}
      grpc: {endpoint: "0.0.0.0:4317"}
exporters:
  prometheus: {endpoint: "0.0.0.0:8889"}
service:
  telemetry:
    metrics:
      readers:
        - pull: {exporter: {prometheus: {host: 0.0.0.0, port: 8888}}}
