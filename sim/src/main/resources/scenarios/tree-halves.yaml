# A tree is partitioned across its groups for 30 s, and both sides keep writing. After the partition heals, it is one
# tree again and has all writes.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 480
workload: {from: 30, to: 180, perRound: 1}
faults:
  - {kind: partition, from: 40, to: 190, share: 0.4}
expectations:
  oneTreeWithinRounds: 240
