# The OpenTelemetry Collector Builder manifest for a swarm's Collector. To build `target/otelcol`:
#
#   go run go.opentelemetry.io/collector/cmd/builder@v0.155.0 --config=builder.yaml
#
# This needs Go 1.25 or newer, and a builder of the same version as the components. collector.yaml configures the result.
# Any Collector distribution with these components also works.
dist:
  name: otelcol
  description: The OpenTelemetry Collector of a Murmur swarm
  version: 0.155.0
  output_path: ./target

receivers:
  # Receives OTLP from agents, over HTTP (port 4318) and gRPC (4317).
  - gomod: go.opentelemetry.io/collector/receiver/otlpreceiver v0.155.0

processors:
  # Rejects data before the process runs out of memory. Agents retry from their bounded queues, and count what they drop.
  - gomod: go.opentelemetry.io/collector/processor/memorylimiterprocessor v0.155.0
  # Combines many small requests into a few large ones.
  - gomod: go.opentelemetry.io/collector/processor/batchprocessor v0.155.0

  # Labels every series with the agent, zone and swarm, and formats log records for the console.
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/processor/transformprocessor v0.155.0
  # Keeps routine log records off the console.
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/processor/filterprocessor v0.155.0
  # Groups the console lines of several agents under one heading.
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/processor/groupbyattrsprocessor v0.155.0

exporters:
  # Exposes metrics and exemplars to Prometheus, under the names that the dashboards query.
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/exporter/prometheusexporter v0.155.0
  # Forward to a tracing or logging backend: OTLP over gRPC and over HTTP.
  - gomod: go.opentelemetry.io/collector/exporter/otlpexporter v0.155.0
  - gomod: go.opentelemetry.io/collector/exporter/otlphttpexporter v0.155.0
  # Prints swarm events, or all received data, to the console.
  - gomod: go.opentelemetry.io/collector/exporter/debugexporter v0.155.0
  # Discards signals for which no backend is configured.
  - gomod: go.opentelemetry.io/collector/exporter/nopexporter v0.155.0

connectors:
  # Derives rate, error and duration metrics from sampled spans.
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/connector/spanmetricsconnector v0.155.0
  # Connects pipelines.
  - gomod: go.opentelemetry.io/collector/connector/forwardconnector v0.155.0

extensions:
  # Serves a readiness check.
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/extension/healthcheckextension v0.155.0
