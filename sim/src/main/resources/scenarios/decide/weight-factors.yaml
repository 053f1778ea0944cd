# Seven voters switch to a rule with factors. One stays down for two days, and loses weight.
agents: 7
questions:
  - {at: 5s, count: 30, every: 300ms, until: 168h}
  - {at: 25s, count: 30, every: 300ms, until: 168h}
  - {at: 45s, until: 168h}
faults:
  - {kind: replace, at: 1s, agents: voters, factors: ["presence=40:1d", "proposals=20:1d", "tenure=10"]}
  - {kind: crash, agents: v6, from: 4s, to: 50s}
  # a day passes, twice
  - {kind: clock, agents: all, ahead: 24h, from: 20s}
  - {kind: clock, agents: all, ahead: 24h, from: 40s}
