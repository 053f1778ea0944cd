# Health problems of the ledger: `promtool test rules ledger.test.yaml`. Each check lists all firing alerts.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s
tests:
  - name: the trouble no_leader lasts for seven minutes
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x30"}
      - {series: 'murmur_ledger_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_ledger_cause="no_leader"}', values: "0 1x6 0x5"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurLedgerHasNoLeader", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - name: the trouble storage lasts for seven minutes
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x30"}
      - {series: 'murmur_ledger_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_ledger_cause="storage"}', values: "0 1x6 0x5"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurLedgerDiskFails", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - name: the trouble degraded lasts for seven minutes
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x30"}
      - {series: 'murmur_ledger_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_ledger_cause="degraded"}', values: "0 1x6 0x5"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurLedgerLacksMember", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - name: the trouble nearly_full lasts for seven minutes
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x30"}
      - {series: 'murmur_ledger_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_ledger_cause="nearly_full"}', values: "0 1x6 0x5"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurLedgerNearlyFull", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - name: the trouble not_founded lasts for seven minutes
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x30"}
      - {series: 'murmur_ledger_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_ledger_cause="not_founded"}', values: "0 1x6 0x5"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurLedgerNotFounded", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - name: the trouble other_ledger lasts for seven minutes
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x30"}
      - {series: 'murmur_ledger_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_ledger_cause="other_ledger"}', values: "0 1x6 0x5"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m30s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurLedgerFoundedTwice", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - name: one election, and later many
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x30"}
      - {series: 'murmur_ledger_leader_changes_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_ledger_shard="0"}', values: "1 2x3 5+3x3 14x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurLedgerLeadersChange", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}
