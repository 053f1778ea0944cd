# 30 % of the leaders crash while an update spreads, with 5 % packet loss. A dead leader never loses an update.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 120
network:
  loss: 0.05
workload: {from: 0, perRound: 1}
faults:
  - {kind: crash, from: 0, to: 5, share: 0.3, of: leaders}
expectations:
  heldWithinRounds: 14
