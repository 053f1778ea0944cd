# Patterns of collective behaviour: `promtool test rules patterns.test.yaml`.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s

tests:
  - name: each pattern has its alert while an agent sees it, however many see it
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_swarm_patterns{job="murmur", instance="a", murmur_swarm_name="prod", murmur_pattern_kind="cascade"}', values: "1x4 stale"}
      - {series: 'murmur_swarm_patterns{job="murmur", instance="b", murmur_swarm_name="prod", murmur_pattern_kind="cascade"}', values: "1x4 stale"}
      - {series: 'murmur_swarm_patterns{job="murmur", instance="a", murmur_swarm_name="prod", murmur_pattern_kind="lockstep"}', values: "_x8 1x3 stale"}
      - {series: 'murmur_swarm_patterns{job="murmur", instance="a", murmur_swarm_name="prod", murmur_pattern_kind="split"}', values: "_x8 2x3 stale"}
      - {series: 'murmur_swarm_patterns{job="murmur", instance="a", murmur_swarm_name="prod", murmur_pattern_kind="anomaly"}', values: "_x8 1x3 stale"}
      - {series: 'murmur_swarm_patterns{job="murmur", instance="a", murmur_swarm_name="prod", murmur_pattern_kind="herding"}', values: "_x8 1x3 stale"}
      - {series: 'murmur_swarm_patterns{job="murmur", instance="a", murmur_swarm_name="prod", murmur_pattern_kind="convergence"}', values: "_x8 1x3 stale"}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 1m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurFailuresCascade", alertstate="firing", severity="critical", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 165s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurAgentsInLockstep", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurOpinionsSplit", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurAgentUnlikeOthers", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurAgentsHerd", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurAgentsAgree", alertstate="firing", severity="info", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}
