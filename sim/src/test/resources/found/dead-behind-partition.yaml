# One side of a partition may list an agent as dead that has refuted this on the other side.
agents: 5
bootstrap: resting
topology: hierarchical
fanout: 0
seed: 1600258
roundsMax: 1200
operations:
  - {kind: members, at: 1021, agent: 3}
faults:
  - {kind: pause, from: 156, to: 506, count: 1}
  - {kind: partition, from: 190, to: 1020, share: 0.33}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
