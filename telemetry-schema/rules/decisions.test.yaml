# Equivocation, lost quorums and expiring passports: `promtool test rules decisions.test.yaml`. Each check lists all firing
# alerts, so it also verifies that no other fires.
rule_files: [murmur.rules.yaml]
evaluation_interval: 15s
tests:
  - name: two agents detect that a voter signed conflicting ballots
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_decision_contradictions_total{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "0x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_decision_contradictions_total{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', values: "0x8 1x51"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_decision_contradictions_total{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "0x8 1x51"}
      - {series: 'murmur_membership_size{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="dan", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_decision_contradictions_total{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="dan"}', values: "0x60"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m30s
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurVoterContradicts", alertstate="firing", severity="critical", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}
    alert_rule_test:
      - eval_time: 2m30s
        alertname: MurmurVoterContradicts
        exp_alerts:
          - exp_labels: {severity: critical, job: murmur, murmur_swarm_name: prod}
            exp_annotations:
              summary: "A voter in swarm prod signed two conflicting messages. It loses its vote for a week."
              description: "`./murmur voters` identifies it. If its data directory was copied, stop the copy. Otherwise its key was stolen or its software was modified."

  - name: two of four voters are down while two questions are due, and one returns
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x60"}
      - {series: 'murmur_agent_voter{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "1x60"}
      - {series: 'murmur_question_open{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_question_state="answering"}', values: "2x8 0x51"}
      - {series: 'murmur_question_open{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_question_state="due"}', values: "0x8 2x16 0x34"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x60"}
      - {series: 'murmur_agent_voter{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', values: "1x60"}
      - {series: 'murmur_question_open{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_question_state="answering"}', values: "2x8 0x51"}
      - {series: 'murmur_question_open{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_question_state="due"}', values: "0x8 2x16 0x34"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "_x24 2x35"}
      - {series: 'murmur_agent_voter{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "_x24 1x35"}
      - {series: 'murmur_question_open{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_question_state="due"}', values: "_x24 2x1 0x33"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurDecisionsWait", alertstate="firing", severity="critical", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m45s, exp_samples: []}
    alert_rule_test:
      - eval_time: 5m
        alertname: MurmurDecisionsWait
        exp_alerts:
          - exp_labels: {severity: critical, job: murmur, murmur_swarm_name: prod}
            exp_annotations:
              summary: "2 questions in swarm prod are overdue: the voters cannot agree on their results."
              description: "Voters with more than two thirds of the weight must be running and able to reach each other. `./murmur members` shows the dead ones: restart them."

  - name: voters without a quorum
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_agent_trouble="quorum"}', values: "0x8 1x15 0x20"}
      - {series: 'murmur_agent_troubles{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_agent_trouble="quorum"}', values: "0x8 1x15 0x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurQuorumLost", alertstate="firing", severity="warning", job="murmur", murmur_swarm_name="prod"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}
    alert_rule_test:
      - eval_time: 5m
        alertname: MurmurQuorumLost
        exp_alerts:
          - exp_labels: {severity: warning, job: murmur, murmur_swarm_name: prod}
            exp_annotations:
              summary: "2 agents in swarm prod report that the voters cannot decide."
              description: "`./murmur voters` shows which voters are unreachable: start or reconnect them."

  - name: briefly due results and a lagging voter fire no alert
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_agent_voter{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "1x60"}
      - {series: 'murmur_question_open{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_question_state="due"}', values: "0x8 1x3 0x20 2x2 0x24"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_agent_voter{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', values: "1x60"}
      - {series: 'murmur_question_open{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_question_state="due"}', values: "0x8 1x3 0x20 2x2 0x24"}
      - {series: 'murmur_membership_size{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_agent_voter{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo"}', values: "1x60"}
      - {series: 'murmur_question_open{job="murmur", instance="c", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="cleo", murmur_question_state="due"}', values: "1x60"}
      - {series: 'murmur_membership_size{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="dan", murmur_member_state="alive"}', values: "4x60"}
      - {series: 'murmur_agent_voter{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="dan"}', values: "0x60"}
      - {series: 'murmur_question_open{job="murmur", instance="d", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="dan", murmur_question_state="due"}', values: "1x60"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 15m, exp_samples: []}

  - name: a passport that expires within a week until it is renewed, and an invalid one
    interval: 15s
    input_series:
      - {series: 'murmur_membership_size{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada", murmur_member_state="alive"}', values: "2x60"}
      - {series: 'murmur_passport_remaining_seconds{job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', values: "604860-15x20 2592000x40"}
      - {series: 'murmur_membership_size{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben", murmur_member_state="alive"}', values: "2x60"}
      - {series: 'murmur_passport_remaining_seconds{job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', values: "2592000x20 0x10 2592000x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurPassportEnds", alertstate="firing", severity="warning", job="murmur", instance="a", murmur_swarm_name="prod", murmur_agent_zone="us", murmur_agent_name="ada"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - {labels: 'ALERTS{alertname="MurmurPassportEnds", alertstate="firing", severity="warning", job="murmur", instance="b", murmur_swarm_name="prod", murmur_agent_zone="eu", murmur_agent_name="ben"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
    alert_rule_test:
      - eval_time: 7m
        alertname: MurmurPassportEnds
        exp_alerts:
          - exp_labels: {severity: warning, job: murmur, instance: b, murmur_swarm_name: prod, murmur_agent_zone: eu, murmur_agent_name: ben}
            exp_annotations:
              summary: "The passport of agent ben (zone eu, swarm prod) expires in 0s."
              description: "Issue a new one with `murmur ca issue NAME.request`, and replace the file at `security.passport`. 0s means that the agent has no valid passport; `./murmur health` shows why."
