# An entire zone crashes at once, and restarts 30 s later.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 400
workload: {from: 30, to: 200, perRound: 1}
faults:
  - {kind: crash, at: 40, of: zone}
  - {kind: restart, at: 190}
expectations:
  oneTreeWithinRounds: 120
