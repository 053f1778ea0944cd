# Two thirds of a tree leave in three waves, and others crash. Groups that become too small merge into others.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 400
workload: {from: 30, to: 200, perRound: 1}
faults:
  - {kind: leave, at: 40, share: 0.3}
  - {kind: leave, at: 80, share: 0.3}
  - {kind: leave, at: 120, share: 0.3}
  - {kind: crash, from: 40, to: 140, share: 0.1}
expectations:
  oneTreeWithinRounds: 150
