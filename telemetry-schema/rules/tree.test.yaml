# The tree as a whole: `promtool test rules tree.test.yaml`.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s

tests:
  - name: a lost group is one alert for the swarm, and explains the partial answers
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_hierarchy_lost_groups{job="murmur", instance="a", murmur_swarm_name="prod"}', values: "_x4 1x100 stale"}
      - {series: 'murmur_hierarchy_lost_groups{job="murmur", instance="b", murmur_swarm_name="prod"}', values: "_x4 1x100 stale"}
      - {series: 'murmur_gathers_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_gather_outcome="partial"}', values: "0+3x104 312x95"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 90s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 150s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurGroupLost", alertstate="firing", severity="critical", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurGroupLost", alertstate="firing", severity="critical", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 27m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 45m, exp_samples: []}

  - name: a group that returns within a minute raises no alert
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_hierarchy_lost_groups{job="murmur", instance="a", murmur_swarm_name="prod"}', values: "_x4 1x2 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 105s, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 135s, exp_samples: []}

  - name: agents that cannot reach the top are one alert
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="tree"}', values: "1x20 stale"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_trouble="tree"}', values: "1x20 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurNoSwarmLeader", alertstate="firing", severity="critical", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m, exp_samples: []}

  - name: most answers stay partial without a lost group
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_gathers_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_gather_outcome="whole"}', values: "0+1x200"}
      - {series: 'murmur_gathers_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_gather_outcome="cut_off"}', values: "0+3x100 300x99"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurGathersPartial", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 35m, exp_samples: []}

  - name: a few partial answers, and one burst of throttled ones, raise no alert
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_gathers_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_gather_outcome="whole"}', values: "0+9x200"}
      - {series: 'murmur_gathers_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_gather_outcome="partial"}', values: "0+1x200"}
      - {series: 'murmur_gathers_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_gather_outcome="throttled"}', values: "1x10 50x189"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}

  - name: gathers stay throttled
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_gathers_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_gather_outcome="whole"}', values: "0+9x200"}
      - {series: 'murmur_gathers_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_gather_outcome="throttled"}', values: "0+1x100 100x99"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurGathersThrottled", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 35m, exp_samples: []}

  - name: an agent cannot follow a change of keys
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="keyring"}', values: "1x12 stale"}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurKeyringBehind", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
