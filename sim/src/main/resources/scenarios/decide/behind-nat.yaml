# All agents but the first three are behind routers, so a quorum needs relays. Some restart while questions are open.
agents: 7
nat: 1
questions:
  - {by: all, count: 2, every: 5s, answerAfter: 1s}
faults:
  - {kind: crash, agents: [v0, v6], from: 3s, to: 8s}
