# A zone is partitioned during a write, with 5 % packet loss everywhere. Within ten rounds of reconnecting, the update
# is on both sides.
agents: 10000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 50
network:
  loss: 0.05
workload: {from: 0, perRound: 1}
faults:
  - {kind: cut, from: 0, to: 20}
expectations:
  convergedWithinRounds: 10
