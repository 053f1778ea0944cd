# Services and handlers: `promtool test rules applications.test.yaml`.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s

tests:
  - name: a service that starts slowly fires nothing, and one that keeps failing does
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "1x80"}
      - {series: 'murmur_service_instances{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_service_health="healthy"}', values: "1x6 2x9 1x19 2x40"}
      - {series: 'murmur_service_instances{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_service_health="unhealthy"}', values: "1x6 0x9 1x19 0x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 90s, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurServiceUnhealthy", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}

  - name: a handler fails once, and a run is dropped later
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "1x80"}
      - {series: 'murmur_handler_runs_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_handler_outcome="succeeded"}', values: "0+1x80"}
      - {series: 'murmur_handler_runs_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_handler_outcome="failed"}', values: "0x7 1x72"}
      - {series: 'murmur_handler_runs_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_handler_outcome="dropped"}', values: "0x39 1x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurHandlerFails", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 11m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurHandlerFails", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 16m, exp_samples: []}
