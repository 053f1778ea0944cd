# A question is asked and cancelled while half of the voters are partitioned from its author.
questions:
  - {at: 1s, answers: none, until: 1h, cancelAfter: 2s}
faults:
  - {kind: partition, agents: [v2, v3], to: 6s}
