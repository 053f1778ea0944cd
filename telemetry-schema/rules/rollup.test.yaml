# Leaders that export for their members: `promtool test rules rollup.test.yaml`.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s

tests:
  - name: an alert names the member, not the leader whose totals include it, and survives an election
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "90x20 stale"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "_x21 89x39"}
      - {series: 'murmur_rollup_agents{job="murmur", instance="a", murmur_swarm_name="prod"}', values: "90x20 stale"}
      - {series: 'murmur_network_throttles_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_name="ada"}', values: "0+9x20 stale"}
      - {series: 'murmur_rollup_worst{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_name="ada", murmur_rollup_measure="throttled_datagrams", murmur_peer_id="e", murmur_peer_name="eve", murmur_peer_zone="south"}', values: "0.6x20 stale"}
      - {series: 'murmur_rollup_agents{job="murmur", instance="b", murmur_swarm_name="prod"}', values: "_x21 89x39"}
      - {series: 'murmur_network_throttles_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_name="ben"}', values: "_x21 0+9x39"}
      - {series: 'murmur_rollup_worst{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_name="ben", murmur_rollup_measure="throttled_datagrams", murmur_peer_id="e", murmur_peer_name="eve", murmur_peer_zone="south"}', values: "_x21 0.6x39"}
      - {series: 'murmur_rollup_worst{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_name="ben", murmur_rollup_measure="heap", murmur_peer_id="e", murmur_peer_name="eve", murmur_peer_zone="south"}', values: "_x21 0.4x39"}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 11m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurThrottled", alertstate="firing", severity="warning", job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_name="eve", murmur_agent_zone="south"}', value: 1}
      - expr: swarm:murmur_membership_size:alive
        eval_time: 11m
        exp_samples:
          - {labels: 'swarm:murmur_membership_size:alive{job="murmur", murmur_swarm_name="prod"}', value: 89}

  - name: a former leader's totals do not blame it
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "90x60"}
      - {series: 'murmur_rollup_agents{job="murmur", instance="a", murmur_swarm_name="prod"}', values: "90x8 stale"}
      - {series: 'murmur_handler_runs_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_name="ada", murmur_handler_outcome="failed"}', values: "0+1x8 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}

  - name: the members of a killed leader are not counted twice, and an agent without a rollup is counted
    interval: 15s
    input_series:
      - {series: 'murmur_rollup_agents{job="murmur", instance="a", murmur_swarm_name="prod"}', values: "90x4"}
      - {series: 'murmur_leader_term{job="murmur", instance="a", murmur_swarm_name="prod", murmur_group_id="g"}', values: "1x4"}
      - {series: 'murmur_rollup_agents{job="murmur", instance="b", murmur_swarm_name="prod"}', values: "89x4"}
      - {series: 'murmur_leader_term{job="murmur", instance="b", murmur_swarm_name="prod", murmur_group_id="g"}', values: "2x4"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "90x4"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "90x4"}
    promql_expr_test:
      - expr: swarm:murmur_membership_size:alive
        eval_time: 1m
        exp_samples:
          - {labels: 'swarm:murmur_membership_size:alive{job="murmur", murmur_swarm_name="prod"}', value: 90}
