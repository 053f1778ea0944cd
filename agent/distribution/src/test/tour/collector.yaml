# A receiver for each way to export. The Collector's own metrics say what arrived.
receivers:
  otlp/plain:
    protocols: {grpc: {endpoint: "127.0.0.1:4317"}, http: {endpoint: "127.0.0.1:4318"}}
  otlp/declared:
    protocols:
      grpc: {endpoint: "127.0.0.1:4327", tls: &tls {cert_file: rsa.pem, key_file: rsa.key, client_ca_file: ec.pem}}
      http: {endpoint: "127.0.0.1:4328", tls: *tls}
  otlp/variables:
    protocols: {grpc: {endpoint: "127.0.0.1:4337", tls: *tls}}
exporters:
  debug: {}
service:
  pipelines:
    traces: &all {receivers: [otlp/plain, otlp/declared, otlp/variables], exporters: [debug]}
    metrics: *all
    logs: *all
  telemetry: {logs: {level: error}}
