# Health problems of a single agent: `promtool test rules agents.test.yaml`. Each check lists all firing alerts, so it also
# verifies that the healthy agent, ben, triggers none.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s
tests:
  - name: a full disk
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="store"}', values: "0x8 1x15 0x20"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_agent_trouble="store"}', values: "0x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurStoreFails", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}
    alert_rule_test:
      - eval_time: 3m30s
        alertname: MurmurStoreFails
        exp_alerts:
          - exp_labels: {severity: critical, job: murmur, instance: a, murmur_swarm_name: prod, murmur_agent_zone: us, murmur_agent_name: ada}
            exp_annotations:
              summary: "Agent ada (zone us, swarm prod) cannot persist its state."
              description: "`./murmur health` on this agent shows the cause, usually a full disk (`df -h`). Free some space; the agent retries automatically."

  - name: an agent whose state is full, as after a flood of writes
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="memory"}', values: "0x8 1x15 0x20"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_agent_trouble="memory"}', values: "0x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurStateFull", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}

  - name: an API certificate that expires soon
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="api"}', values: "0x8 1x15 0x20"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_agent_trouble="api"}', values: "0x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurApiFilesFail", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}

  - name: a sender with another key
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="key"}', values: "0x8 1x15 0x20"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_agent_trouble="key"}', values: "0x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurKeyDiffers", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}

  - name: an agent that reaches no seed, and so counts fewer members than others
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "1x70 3x20"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x70 3x20"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "2x70 3x20"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="seeds"}', values: "0x8 1x60 0x22"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_agent_trouble="seeds"}', values: "0x90"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 17m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurSeedsSilent", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 17m30s, exp_samples: []}

  - name: an agent that a busy swarm keeps waiting
    interval: 15s
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="waiting"}', values: "1x128 stale"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "1x132"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 29m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 31m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurAgentWaiting", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 32m30s, exp_samples: []}

  - name: an agent whose members are all dead
    interval: 15s
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="isolated"}', values: "1x28 stale"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "1x32"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurAgentIsolated", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m30s, exp_samples: []}

  - name: two agents with one identity, one of which stops gossiping on purpose
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="identity"}', values: "0x8 1x15 0x20"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_agent_trouble="identity"}', values: "0x40"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x8 72x15 81+9x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurIdentityTwice", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}

  - name: a wrong clock
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="clock"}', values: "0x8 1x15 0x20"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_agent_trouble="clock"}', values: "0x40"}
      - {series: 'murmur_clock_difference_seconds{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0x8 -120x15 0x20"}
      - {series: 'murmur_clock_difference_seconds{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', values: "0x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurClockWrong", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}
    alert_rule_test:
      - eval_time: 3m30s
        alertname: MurmurClockWrong
        exp_alerts:
          - exp_labels: {severity: critical, job: murmur, instance: a, murmur_swarm_name: prod, murmur_agent_zone: us, murmur_agent_name: ada}
            exp_annotations:
              summary: "The clock of agent ada (zone us, swarm prod) is off by -2m 0s from those of other members (positive is ahead)."
              description: "Correct the system clock, and enable time synchronisation: `timedatectl set-ntp true`."

  - name: a full heap fires, a full survivor space does not
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'jvm_memory_used_after_last_gc_bytes{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", jvm_memory_type="heap", jvm_memory_pool_name="Tenured Gen"}', values: "50x8 95x15 50x20"}
      - {series: 'jvm_memory_limit_bytes{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", jvm_memory_type="heap", jvm_memory_pool_name="Tenured Gen"}', values: "100x40"}
      - {series: 'jvm_memory_used_after_last_gc_bytes{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", jvm_memory_type="heap", jvm_memory_pool_name="Tenured Gen"}', values: "50x40"}
      - {series: 'jvm_memory_limit_bytes{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", jvm_memory_type="heap", jvm_memory_pool_name="Tenured Gen"}', values: "100x40"}
      - {series: 'jvm_memory_used_after_last_gc_bytes{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", jvm_memory_type="heap", jvm_memory_pool_name="Survivor Space"}', values: "2x40"}
      - {series: 'jvm_memory_limit_bytes{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", jvm_memory_type="heap", jvm_memory_pool_name="Survivor Space"}', values: "2x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m45s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m45s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurHeapFull", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}

  - name: a full heap whose pools are not reported
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "1x40"}
      - {series: 'jvm_memory_used_after_last_gc_bytes{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", jvm_memory_type="heap"}', values: "50x8 95x15 50x20"}
      - {series: 'jvm_memory_limit_bytes{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", jvm_memory_type="heap"}', values: "100x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m45s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m45s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurHeapFull", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m15s, exp_samples: []}

  - name: an agent with a stalled event loop, and a lone agent
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x40"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x8 72x15 81+9x20"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', values: "0+2x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="z", murmur_swarm_name="lone", murmur_agent_zone="-", murmur_agent_name="zoe", murmur_member_state="alive"}', values: "1x40"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="z", murmur_swarm_name="lone", murmur_agent_zone="-", murmur_agent_name="zoe"}', values: "160x40"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m45s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurGossipStopped", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m45s, exp_samples: []}

  - name: a slow agent
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x50"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x50"}
      - {series: 'murmur_agent_awareness_score{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0x4 6x30 1x20"}
      - {series: 'murmur_agent_awareness_score{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', values: "1x50"}
      - {series: 'murmur_membership_size{job="murmur", instance="z", murmur_swarm_name="lone", murmur_agent_zone="-", murmur_agent_name="zoe", murmur_member_state="alive"}', values: "3x4 1x45"}
      - {series: 'murmur_agent_awareness_score{job="murmur", instance="z", murmur_swarm_name="lone", murmur_agent_zone="-", murmur_agent_name="zoe"}', values: "0x4 8x45"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurAgentSlow", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}

  - name: slow propagation in one of two swarms
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_gossip_propagation_delay_seconds_bucket{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", le="10"}', values: "0+50x60 3000+100x40"}
      - {series: 'murmur_gossip_propagation_delay_seconds_bucket{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", le="60"}', values: "0+100x100"}
      - {series: 'murmur_gossip_propagation_delay_seconds_bucket{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", le="+Inf"}', values: "0+100x100"}
      - {series: 'murmur_gossip_propagation_delay_seconds_bucket{job="murmur", instance="z", murmur_swarm_name="well", murmur_agent_zone="-", murmur_agent_name="zoe", le="10"}', values: "0+100x100"}
      - {series: 'murmur_gossip_propagation_delay_seconds_bucket{job="murmur", instance="z", murmur_swarm_name="well", murmur_agent_zone="-", murmur_agent_name="zoe", le="60"}', values: "0+100x100"}
      - {series: 'murmur_gossip_propagation_delay_seconds_bucket{job="murmur", instance="z", murmur_swarm_name="well", murmur_agent_zone="-", murmur_agent_name="zoe", le="+Inf"}', values: "0+100x100"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurPropagationSlow", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 21m40s, exp_samples: []}

  - name: unanswered digests, and an agent that sent none
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_gossip_exchanges_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_exchange_outcome="unanswered"}', values: "0+5x60 300x40"}
      - {series: 'murmur_gossip_exchanges_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_exchange_outcome="same"}', values: "0+5x100"}
      - {series: 'murmur_gossip_exchanges_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_exchange_outcome="unanswered"}', values: "0x100"}
      - {series: 'murmur_gossip_exchanges_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_exchange_outcome="same"}', values: "0x100"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 13m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurExchangesUnanswered", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 21m, exp_samples: []}

  - name: an agent at its rate limit
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_network_throttles_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+15x60 900x40"}
      - {series: 'murmur_network_throttles_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', values: "0x100"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 13m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurThrottled", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 21m, exp_samples: []}

  - name: agents of another version
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_wire_refusals_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", error_type="version"}', values: "0+30x60 1800x40"}
      - {series: 'murmur_wire_refusals_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", error_type="version"}', values: "0x100"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 13m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurDatagramsRefused", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 21m, exp_samples: []}

  - name: forged entries
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x64"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x64"}
      - {series: 'murmur_state_merges_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_state_merge_outcome="forged"}', values: "0x4 1x60"}
      - {series: 'murmur_state_merges_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_state_merge_outcome="applied"}', values: "0+9x64"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 1m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurForgedEntries", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}

  - name: requests that fail
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x80"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x80"}
      - {series: 'http_server_request_duration_seconds_count{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", error_type="500", http_response_status_code="500"}', values: "0+1x40 40x40"}
      - {series: 'http_server_request_duration_seconds_count{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", http_response_status_code="200"}', values: "0+3x80"}
      - {series: 'http_server_request_duration_seconds_count{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", http_response_status_code="200"}', values: "0+3x80"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurApiErrors", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 16m, exp_samples: []}

  - name: spans that are dropped
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x100"}
      - {series: 'otel_sdk_processor_span_processed_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", error_type="queue_full"}', values: "0+15x60 900x40"}
      - {series: 'otel_sdk_processor_span_processed_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", error_type="queue_full"}', values: "0x100"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 13m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurTelemetryDropped", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 21m, exp_samples: []}

  - name: a receiver that accepts metrics but no spans
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "1x100"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="telemetry"}', values: "0x8 1x50 0x42"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 12m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurTelemetryDropped", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 15m, exp_samples: []}

  - name: lasting throttling fires, and an import does not
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="throttled"}', values: "1x11 stale"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_trouble="throttled"}', values: "_ _ _ _ _ _ 1x5 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurWritesThrottled", alertstate="firing"}
        eval_time: 11m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurWritesThrottled", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurWritesThrottled"}', eval_time: 13m, exp_samples: []}

  - name: a lasting overload fires, and a short one does not
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="overload"}', values: "1x6 stale"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_trouble="overload"}', values: "_ _ _ 1x3 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurAgentOverloaded", alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurAgentOverloaded", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurAgentOverloaded"}', eval_time: 8m, exp_samples: []}

  - name: a program that stays stopped fires, and one that blocks briefly does not
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="program"}', values: "1x5 stale"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_trouble="program"}', values: "_ _ 1 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurProgramFails", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurProgramFails", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurProgramFails"}', eval_time: 8m, exp_samples: []}

  - name: discarded values fire until they are gone
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="discarded"}', values: "1x5 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurValuesDiscarded", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurValuesDiscarded", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurValuesDiscarded"}', eval_time: 8m, exp_samples: []}

  - name: a short horizon fires for the agent that causes it, and not for one that is chosen
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="horizon"}', values: "1x5 stale"}
      - {series: 'murmur_state_horizon_seconds{job="murmur", instance="b", murmur_swarm_name="prod"}', values: "94x10"}
      - {series: 'murmur_state_horizon_seconds{job="murmur", instance="c", murmur_swarm_name="chosen"}', values: "60x10"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurHorizonShort", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurHorizonShort", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurHorizonShort"}', eval_time: 8m, exp_samples: []}

  - name: an agent that lacks entries fires until it has them
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="incomplete"}', values: "1x5 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurAgentIncomplete", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurAgentIncomplete", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurAgentIncomplete"}', eval_time: 8m, exp_samples: []}

  - name: missing values fire until they arrive, and values that are being fetched do not
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="values"}', values: "1x5 stale"}
      - {series: 'murmur_content_missing{job="murmur", instance="b", murmur_swarm_name="prod"}', values: "3x10"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurValuesMissing", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurValuesMissing", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurValuesMissing"}', eval_time: 8m, exp_samples: []}

  - name: closed readers fire until the problem ends
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="buffers"}', values: "1x5 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurOutputUnread", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurOutputUnread", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurOutputUnread"}', eval_time: 8m, exp_samples: []}
