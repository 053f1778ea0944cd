# The Collector, Prometheus, Jaeger and Grafana for agents on this machine. It needs Docker Compose 2.23.1 or newer.
#
#   docker compose -f compose.yaml up
#   MURMUR_TELEMETRY_ENDPOINT=http://127.0.0.1:4318 murmur dev
#
# Grafana is at http://127.0.0.1:3000, Jaeger at http://127.0.0.1:16686 and Prometheus at http://127.0.0.1:9090. None asks
# for a password, so all ports are published on loopback only. `docker compose down --volumes` deletes the data.
name: murmur-observe

services:
  collector:
    image: otel/opentelemetry-collector-contrib:0.155.0
    command:
      - --config=/etc/murmur/collector.yaml
      - --config=/etc/murmur/container.yaml
      - --config=/etc/murmur/traces.yaml
    volumes:
      - ./collector.yaml:/etc/murmur/collector.yaml:ro
      - ./container.yaml:/etc/murmur/container.yaml:ro
    configs:
      - {source: traces, target: /etc/murmur/traces.yaml}
    ports: ["127.0.0.1:4317:4317", "127.0.0.1:4318:4318"]
    depends_on: [jaeger]

  jaeger:
    image: jaegertracing/jaeger:2.12.0
    environment: {JAEGER_LISTEN_HOST: 0.0.0.0}
    ports: ["127.0.0.1:16686:16686"]

  prometheus:
    image: prom/prometheus:v3.5.0
    command:
      - --config.file=/etc/murmur/prometheus.yaml
      - --storage.tsdb.path=/prometheus
      - --enable-feature=exemplar-storage
    volumes:
      - ../../../telemetry-schema/rules/murmur.rules.yaml:/etc/murmur/murmur.rules.yaml:ro
    configs:
      - {source: prometheus, target: /etc/murmur/prometheus.yaml}
    ports: ["127.0.0.1:9090:9090"]

  grafana:
    image: grafana/grafana:12.0.2
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Editor   # a viewer cannot open traces in Explore
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/murmur/dashboards/overview.json
    volumes:
      - ../../../telemetry-schema/dashboards:/etc/murmur/dashboards:ro
    configs:
      - {source: datasources, target: /etc/grafana/provisioning/datasources/murmur.yaml}
      - {source: dashboards, target: /etc/grafana/provisioning/dashboards/murmur.yaml}
    ports: ["127.0.0.1:3000:3000"]

configs:
  traces:
    content: |
      exporters: {otlp_http/traces: {endpoint: "http://jaeger:4318"}}
      service:
        pipelines:
          traces/jaeger:
            receivers: [otlp]
            processors: [memory_limiter, transform/agents, batch]
            exporters: [otlp_http/traces]
  prometheus:
    content: |
      global: {scrape_interval: 15s, evaluation_interval: 15s}
      rule_files: [murmur.rules.yaml]
      scrape_configs:
        - {job_name: swarm, honor_labels: true, static_configs: [{targets: ["collector:8889"]}]}
        - {job_name: collector, static_configs: [{targets: ["collector:8888"]}]}
  datasources:
    content: |
      apiVersion: 1
      datasources:
        - name: Prometheus
          uid: prometheus
          type: prometheus
          access: proxy
          url: http://prometheus:9090
          isDefault: true
          jsonData:
            timeInterval: 15s
            exemplarTraceIdDestinations: [{name: trace_id, datasourceUid: jaeger}]
        - {name: Jaeger, uid: jaeger, type: jaeger, access: proxy, url: "http://jaeger:16686"}
  dashboards:
    content: |
      apiVersion: 1
      providers:
        - {name: murmur, folder: Murmur, type: file, options: {path: /etc/murmur/dashboards}}
