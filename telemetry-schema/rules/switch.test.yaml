# Six hours pass here, so the rules are evaluated less often.
rule_files: [murmur.rules.yaml]
evaluation_interval: 5m

tests:
  - name: flat agents remain in a tree for hours, which agents of an old release may
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x400"}
      - {series: 'murmur_swarm_legacy{job="murmur", instance="a", murmur_swarm_name="prod", murmur_legacy_kind="flat"}', values: "1x370 stale"}
      - {series: 'murmur_swarm_legacy{job="murmur", instance="a", murmur_swarm_name="prod", murmur_legacy_kind="old_release"}', values: "1x400"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5h, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 365m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurSwitchUnfinished", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 375m, exp_samples: []}
