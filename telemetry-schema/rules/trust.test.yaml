# Members that lie, and agents that are not admitted: `promtool test rules trust.test.yaml`.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s

tests:
  - name: a faulty member is one alert, however many agents name it
    interval: 15s
    input_series:
      - {series: 'murmur_member_faulty{job="murmur", instance="a", murmur_swarm_name="prod", murmur_peer_id="0a", murmur_peer_name="mal", murmur_peer_zone="us"}', values: "1x8 stale"}
      - {series: 'murmur_member_faulty{job="murmur", instance="b", murmur_swarm_name="prod", murmur_peer_id="0a", murmur_peer_name="mal", murmur_peer_zone="us"}', values: "1x8 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurMemberFaulty", alertstate="firing"}
        eval_time: 1m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurMemberFaulty", alertstate="firing", severity="critical", job="murmur", murmur_swarm_name="prod", murmur_peer_id="0a", murmur_peer_name="mal", murmur_peer_zone="us"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurMemberFaulty"}', eval_time: 3m, exp_samples: []}

  - name: steady refusals fire by their kind, and a burst does not
    interval: 1m
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x60"}
      - {series: 'murmur_trust_refusals_total{job="murmur", instance="a", murmur_swarm_name="prod", error_type="revoked"}', values: "0+12x30 360x30"}
      - {series: 'murmur_trust_refusals_total{job="murmur", instance="a", murmur_swarm_name="prod", error_type="watermark"}', values: "0+60x30 1800x30"}
      - {series: 'murmur_trust_refusals_total{job="murmur", instance="a", murmur_swarm_name="prod", error_type="accusation"}', values: "0x10 500x50"}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 28m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurAgentsNotAdmitted", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod", error_type="revoked"}', value: 1}
          - {labels: 'ALERTS{alertname="MurmurClaimsRefused", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod", error_type="watermark"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 40m, exp_samples: []}

  - name: an agent cannot enrol
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="enrolment"}', values: "1x28 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurEnrolmentFails", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}

  - name: a long-lived join token is about to expire, until it is deleted
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="renewal"}', values: "1x28 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurRenewalDue", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}

  - name: an agent has an invalid roll
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_member_state="alive"}', values: "2x200"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="census"}', values: "1x28 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurCensusUnavailable", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}

  - name: an agent that stays refused fires, and one that enrols within a minute does not
    interval: 1m
    input_series:
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_trouble="admission"}', values: "1x10 stale"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_trouble="admission"}', values: "1 stale"}
    promql_expr_test:
      - expr: ALERTS{alertname="MurmurAdmissionFails"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurAdmissionFails", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertname="MurmurAdmissionFails"}', eval_time: 13m, exp_samples: []}
