# No agent shows a key after its end, under loss and a partition.
seed: 247
agents: 32
topology: hierarchical
fanout: 0
timing: lockstep
settings: {groupMax: 8}
bootstrap: seeds
faults:
  - {kind: loss, from: 228, to: 578, share: 0.2}
  - {kind: crash, at: 176, of: group}
  - {kind: partition, from: 195, to: 255, share: 0.5, oneWay: false}
workload: {from: 229, to: 259, perRound: 1, ending: 0.5, ttlMillis: 2000}
roundsMax: 1328
expectations: {allKnownWithinRounds: 600, oneTreeWithinRounds: 600}
