# A Prometheus for a swarm on this machine. It scrapes the Collector and evaluates Murmur's recording and alerting rules.
#
#   prometheus --config.file=prometheus.yaml --enable-feature=exemplar-storage
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - ../../../telemetry-schema/rules/murmur.rules.yaml

scrape_configs:
  # The agents' metrics and span metrics. Without honor_labels, every series would get the Collector's job and instance.
  - job_name: swarm
    honor_labels: true
    static_configs:
      - targets: ["127.0.0.1:8889"]
  # The Collector's internal metrics: signals accepted, rejected and exported.
  - job_name: collector
    static_configs:
      - targets: ["127.0.0.1:8888"]
  # Agents that serve their own metrics (`telemetry.prometheus`), if any. List them in agents.yaml in this directory, which
  # you can create or edit while Prometheus runs:
  #
  #   - targets: ["127.0.0.1:9464", "127.0.0.1:9465"]
  - job_name: murmur
    file_sd_configs:
      - files: [agents.yaml]
