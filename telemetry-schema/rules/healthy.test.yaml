# Normal operation fires no alert: `promtool test rules healthy.test.yaml`. Each test covers half an hour.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s
tests:
  - name: agents join and leave, beside a larger swarm and a lone agent
    interval: 15s
    input_series:
      - {series: 'target_info{job="murmur", instance="a", murmur_agent_id="a"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x19 4x19 3x81"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x120"}
      - {series: 'target_info{job="murmur", instance="b", murmur_agent_id="b"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_member_state="alive"}', values: "3x20 4x19 3x80"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', values: "0+9x120"}
      - {series: 'target_info{job="murmur", instance="c", murmur_agent_id="c"}', values: "1x39 stale"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "3x20 4x19 stale"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", network_io_direction="transmit"}', values: "0+30x39 stale"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "0+9x39 stale"}
      - {series: 'target_info{job="murmur", instance="d", murmur_agent_id="d"}', values: "_x20 1x99"}
      - {series: 'murmur_membership_size{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", murmur_member_state="alive"}', values: "_x20 4x20 3x78"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", network_io_direction="transmit"}', values: "_x20 0+30x99"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan"}', values: "_x20 0+9x99"}
      - {series: 'target_info{job="murmur", instance="f", murmur_agent_id="f"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="f", murmur_swarm_name="large", murmur_agent_zone="us", murmur_agent_name="fay", murmur_member_state="alive"}', values: "300x120"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="f", murmur_swarm_name="large", murmur_agent_zone="us", murmur_agent_name="fay", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="f", murmur_swarm_name="large", murmur_agent_zone="us", murmur_agent_name="fay"}', values: "0+9x120"}
      - {series: 'target_info{job="murmur", instance="g", murmur_agent_id="g"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="g", murmur_swarm_name="large", murmur_agent_zone="us", murmur_agent_name="gil", murmur_member_state="alive"}', values: "300x120"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="g", murmur_swarm_name="large", murmur_agent_zone="us", murmur_agent_name="gil", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="g", murmur_swarm_name="large", murmur_agent_zone="us", murmur_agent_name="gil"}', values: "0+9x120"}
      - {series: 'target_info{job="murmur", instance="z", murmur_agent_id="z"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="z", murmur_swarm_name="lone", murmur_agent_zone="-", murmur_agent_name="zoe", murmur_member_state="alive"}', values: "1x120"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="z", murmur_swarm_name="lone", murmur_agent_zone="-", murmur_agent_name="zoe", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="z", murmur_swarm_name="lone", murmur_agent_zone="-", murmur_agent_name="zoe"}', values: "160x120"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="store"}', values: "0x120"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 30m, exp_samples: []}

  - name: groups of different sizes, one of which is divided, and leaders that change
    interval: 15s
    input_series:
      - {series: 'target_info{job="murmur", instance="a", murmur_agent_id="a"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive", murmur_group_id="7c"}', values: "4x120"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x120"}
      - {series: 'murmur_group_leaders{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_group_id="7c"}', values: "1x40 0 1x80"}
      - {series: 'target_info{job="murmur", instance="b", murmur_agent_id="b"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_member_state="alive", murmur_group_id="7c"}', values: "4x120"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', values: "0+9x120"}
      - {series: 'murmur_group_leaders{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_group_id="7c"}', values: "1x40 0 1x80"}
      - {series: 'target_info{job="murmur", instance="c", murmur_agent_id="c"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive", murmur_group_id="91"}', values: "9x40 stale"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "0+9x120"}
      - {series: 'murmur_group_leaders{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_group_id="91"}', values: "1x40 stale"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive", murmur_group_id="b1"}', values: "_x41 5x78"}
      - {series: 'murmur_group_leaders{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_group_id="b1"}', values: "_x41 0 1x77"}
      - {series: 'target_info{job="murmur", instance="d", murmur_agent_id="d"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", murmur_member_state="alive", murmur_group_id="91"}', values: "9x40 stale"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan"}', values: "0+9x120"}
      - {series: 'murmur_group_leaders{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", murmur_group_id="91"}', values: "1x40 stale"}
      - {series: 'murmur_membership_size{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", murmur_member_state="alive", murmur_group_id="b2"}', values: "_x41 4x78"}
      - {series: 'murmur_group_leaders{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="dan", murmur_group_id="b2"}', values: "_x41 0 1x77"}
      - {series: 'murmur_leader_resignations_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_leader_resignation_reason="handed_over"}', values: "0x40 1x79"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 30m, exp_samples: []}

  - name: leaders hand over throughout a rollout, and a whole group leaves
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive", murmur_group_id="7c"}', values: "2x120"}
      - {series: 'murmur_leader_resignations_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_leader_resignation_reason="handed_over"}', values: "0+1x120"}
      - {series: 'murmur_leader_resignations_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_leader_resignation_reason="left"}', values: "0+1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_member_state="alive", murmur_group_id="91"}', values: "18x40 3x3 stale"}
      - {series: 'murmur_group_leaders{job="murmur", instance="b", murmur_swarm_name="prod", murmur_group_id="91"}', values: "1x40 0x3 stale"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 30m, exp_samples: []}

  - name: an agent restarts within a minute, and another is replaced
    interval: 15s
    input_series:
      - {series: 'target_info{job="murmur", instance="a", murmur_agent_id="a"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "3x39 2x1 3x38 2x2 3x37"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", network_io_direction="transmit"}', values: "0+30x120"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0+9x120"}
      - {series: 'murmur_member_dead{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_peer_id="b", murmur_peer_name="ben", murmur_peer_zone="us"}', values: "_x40 1x1 stale"}
      - {series: 'target_info{job="murmur", instance="b", murmur_agent_id="b"}', values: "1x120"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", murmur_member_state="alive"}', values: "3x39 3x2 3x77"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben", network_io_direction="transmit"}', values: "0+30x39 1170x2 0+30x77"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ben"}', values: "0+9x39 351x2 0+9x77"}
      - {series: 'target_info{job="murmur", instance="c", murmur_agent_id="c"}', values: "1x82 stale"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "3x82 stale"}
      - {series: 'murmur_network_datagrams_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", network_io_direction="transmit"}', values: "0+30x79 2370x2 stale"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "0+9x79 711x2 stale"}
      - {series: 'murmur_member_dead{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_peer_id="c", murmur_peer_name="cleo", murmur_peer_zone="eu"}', values: "_x80 1x2 stale"}
      - {series: 'target_info{job="murmur", instance="c2", murmur_agent_id="c2"}', values: "_x83 1x36"}
      - {series: 'murmur_membership_size{job="murmur", instance="c2", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "_x83 3x36"}
      - {series: 'murmur_gossip_rounds_total{job="murmur", instance="c2", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "_x83 0+9x36"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 30m, exp_samples: []}
