# Dead, partitioned and leaderless members: `promtool test rules members.test.yaml`. Each check lists all firing alerts, so it
# also verifies that no other fires. Samples are 15 s apart, like scrapes, and the Collector retains a killed agent's series for
# up to a minute.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s
tests:
  - name: a killed agent is reported within two minutes, until it restarts
    interval: 15s
    input_series:
      - {series: 'target_info{job="murmur", instance="a", murmur_agent_id="a"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x8 1x31 2x20"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x60"}
      - {series: 'murmur_member_dead{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_peer_id="e", murmur_peer_name="eve", murmur_peer_zone="eu"}', values: "_x9 1x30 stale"}
      # The Collector exports its span metrics for five more minutes.
      - {series: 'target_info{job="murmur", instance="e", murmur_agent_id="e"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve", murmur_member_state="alive"}', values: "2x11 stale _x27 2x20"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve", network_io_direction="transmit"}', values: "0+30x7 240x3 stale _x27 0+30x20"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve"}', values: "0+9x7 72x3 stale _x27 0+9x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m15s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurMembersDead", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod", murmur_peer_zone="eu", murmur_peer_name="eve", murmur_peer_id="e"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurMembersDead", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod", murmur_peer_zone="eu", murmur_peer_name="eve", murmur_peer_id="e"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m15s, exp_samples: []}
    alert_rule_test:
      - eval_time: 4m
        alertname: MurmurMembersDead
        exp_alerts:
          - exp_labels: {severity: warning, job: murmur, murmur_swarm_name: prod, murmur_peer_zone: eu, murmur_peer_name: eve, murmur_peer_id: e}
            exp_annotations:
              summary: "Member eve (zone eu, swarm prod) is dead: it does not respond to probes and exports no metrics."
              description: "Restart its agent with its data directory, or start a replacement. If it will not return, remove it: `./murmur forget eve`."

  - name: agents on both sides of a partition are reported, and none counts as dead
    interval: 15s
    input_series:
      - {series: 'target_info{job="murmur", instance="a", murmur_agent_id="a"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "4x8 2x21 4x30"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x60"}
      - {series: 'target_info{job="murmur", instance="b", murmur_agent_id="b"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_member_state="alive"}', values: "4x8 2x21 4x30"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', values: "0+9x60"}
      - {series: 'target_info{job="murmur", instance="c", murmur_agent_id="c"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "4x8 2x21 4x30"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "0+9x60"}
      - {series: 'target_info{job="murmur", instance="d", murmur_agent_id="d"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", murmur_member_state="alive"}', values: "4x8 2x21 4x30"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan"}', values: "0+9x60"}
      - {series: 'murmur_member_dead{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_peer_id="c", murmur_peer_name="cleo", murmur_peer_zone="eu"}', values: "_x10 1x19 stale"}
      - {series: 'murmur_member_dead{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_peer_id="d", murmur_peer_name="dan", murmur_peer_zone="eu"}', values: "_x10 1x19 stale"}
      - {series: 'murmur_member_dead{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_peer_id="a", murmur_peer_name="ada", murmur_peer_zone="us"}', values: "_x10 1x19 stale"}
      - {series: 'murmur_member_dead{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_peer_id="b", murmur_peer_name="ben", murmur_peer_zone="us"}', values: "_x10 1x19 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m15s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 3m45s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurMembersParted", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurMembersParted", alertstate="firing", severity="critical", job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurMembersParted", alertstate="firing", severity="critical", job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurMembersParted", alertstate="firing", severity="critical", job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m45s, exp_samples: []}

  - name: a single isolated agent is reported as partitioned
    interval: 15s
    input_series:
      - {series: 'target_info{job="murmur", instance="a", murmur_agent_id="a"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x8 2x40"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x60"}
      - {series: 'target_info{job="murmur", instance="b", murmur_agent_id="b"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_member_state="alive"}', values: "3x8 2x40"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', values: "0+9x60"}
      - {series: 'target_info{job="murmur", instance="e", murmur_agent_id="e"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve", murmur_member_state="alive"}', values: "3x8 1x40"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve", network_io_direction="transmit"}', values: "0+6x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve"}', values: "0+9x8 72x50"}
      - {series: 'murmur_member_dead{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_peer_id="e", murmur_peer_name="eve", murmur_peer_zone="eu"}', values: "_x9 1x40"}
      - {series: 'murmur_member_dead{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve", murmur_peer_id="a", murmur_peer_name="ada", murmur_peer_zone="us"}', values: "_x9 1x40"}
      - {series: 'murmur_member_dead{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve", murmur_peer_id="b", murmur_peer_name="ben", murmur_peer_zone="us"}', values: "_x9 1x40"}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurMembersParted", alertstate="firing", severity="critical", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurMembersParted", alertstate="firing", severity="critical", job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurMembersParted", alertstate="firing", severity="critical", job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="eve"}', value: 1}

  - name: one of two groups loses its leader permanently
    interval: 15s
    input_series:
      - {series: 'target_info{job="murmur", instance="a", murmur_agent_id="a"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive", murmur_group_id="7c"}', values: "5x8 2x52"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x60"}
      - {series: 'target_info{job="murmur", instance="b", murmur_agent_id="b"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_member_state="alive", murmur_group_id="7c"}', values: "5x8 2x52"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', values: "0+9x60"}
      - {series: 'target_info{job="murmur", instance="c", murmur_agent_id="c"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive", murmur_group_id="91"}', values: "3x60"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", network_io_direction="transmit"}', values: "0+30x60"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "0+9x60"}
      - {series: 'murmur_group_leaders{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_group_id="7c"}', values: "1x8 0x21 1x30"}
      - {series: 'murmur_group_leaders{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_group_id="7c"}', values: "1x8 0x21 1x30"}
      - {series: 'murmur_group_leaders{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_group_id="91"}', values: "1x60"}
      - {series: 'murmur_group_leaders{job="murmur", instance="e", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="eve", murmur_group_id="7c"}', values: "1x11 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m45s, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m15s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurNoLeader", alertstate="firing", severity="critical", job="murmur", murmur_swarm_name="prod", murmur_group_id="7c"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m45s, exp_samples: []}
    alert_rule_test:
      - eval_time: 4m15s
        alertname: MurmurNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: murmur, murmur_swarm_name: prod, murmur_group_id: 7c}
            exp_annotations:
              summary: "Group 7c of swarm prod has no leader."
              description: "A majority of its members must be able to reach each other. `./murmur members` on one of them shows the dead members: restart them, or remove them with `./murmur forget NAME`."

  - name: leaders that keep stepping down
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive", murmur_group_id="7c"}', values: "3x80"}
      - {series: 'murmur_leader_resignations_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_leader_resignation_reason="lease_ended"}', values: "0+1x40 40x40"}
      - {series: 'murmur_leader_resignations_total{job="murmur", instance="z", murmur_swarm_name="test", murmur_agent_zone="us", murmur_agent_name="zoe", murmur_leader_resignation_reason="left"}', values: "0 1x79"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurLeadersChange", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 15m, exp_samples: []}

  - name: an agent that is missing a member that others see
    interval: 15s
    input_series:
      - {series: 'target_info{job="murmur", instance="a", murmur_agent_id="a"}', values: "1x90"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x90"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", network_io_direction="transmit"}', values: "0+30x90"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x90"}
      - {series: 'target_info{job="murmur", instance="b", murmur_agent_id="b"}', values: "1x90"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_member_state="alive"}', values: "3x90"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", network_io_direction="transmit"}', values: "0+30x90"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', values: "0+9x90"}
      - {series: 'target_info{job="murmur", instance="c", murmur_agent_id="c"}', values: "1x90"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "3x8 2x60 3x20"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="cleo", network_io_direction="transmit"}', values: "0+30x90"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="cleo"}', values: "0+9x90"}
      - {series: 'target_info{job="murmur", instance="d", murmur_agent_id="d"}', values: "1x90"}
      - {series: 'murmur_membership_size{job="murmur", instance="d", murmur_swarm_name="other", murmur_agent_zone="us", murmur_agent_name="dan", murmur_member_state="alive"}', values: "1x90"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="d", murmur_swarm_name="other", murmur_agent_zone="us", murmur_agent_name="dan", network_io_direction="transmit"}', values: "0+30x90"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="d", murmur_swarm_name="other", murmur_agent_zone="us", murmur_agent_name="dan"}', values: "0+9x90"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurMembershipDisagrees", alertstate="firing", severity="warning", job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="cleo"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 17m30s, exp_samples: []}
