# Targets that Prometheus cannot scrape: `promtool test rules targets.test.yaml`. Each check lists all firing alerts.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s
tests:
  - name: the Collector is down on both of its ports
    interval: 15s
    input_series:
      - {series: 'up{job="swarm", instance="127.0.0.1:8889"}', values: "1x8 0x15 1x20"}
      - {series: 'up{job="collector", instance="127.0.0.1:8888"}', values: "1x8 0x15 1x20"}
      - {series: 'up{job="prometheus", instance="127.0.0.1:9090"}', values: "0x50"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x8 stale _x15 2x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurTargetAway", alertstate="firing", severity="critical", job="swarm", instance="127.0.0.1:8889"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurTargetAway", alertstate="firing", severity="critical", job="collector", instance="127.0.0.1:8888"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}

  - name: an agent that serves its own metrics is down
    interval: 15s
    input_series:
      - {series: 'up{job="murmur", instance="127.0.0.1:9464"}', values: "1x8 0x15 1x20"}
      - {series: 'up{job="murmur", instance="127.0.0.1:9465"}', values: "1x50"}
      - {series: 'murmur_membership_size{job="murmur", instance="127.0.0.1:9465", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x50"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurTargetAway", alertstate="firing", severity="critical", job="murmur", instance="127.0.0.1:9464"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}
    alert_rule_test:
      - eval_time: 3m
        alertname: MurmurTargetAway
        exp_alerts:
          - exp_labels: {severity: critical, job: murmur, instance: '127.0.0.1:9464'}
            exp_annotations:
              summary: "Prometheus cannot scrape 127.0.0.1:9464 (job murmur), so no other alert can fire for the agents behind it."
              description: "If it is the Collector, restart it: `otelcol --config=collector.yaml`. If it is an agent that serves its own metrics, check that it is running."

  - name: Prometheus reaches the Collector, and no agent does
    interval: 15s
    input_series:
      - {series: 'up{job="swarm", instance="127.0.0.1:8889"}', values: "1x50"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x8 stale _x15 2x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m45s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurNothingTold", alertstate="firing", severity="critical"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}
