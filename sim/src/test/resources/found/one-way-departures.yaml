# Members that abandon their group behind a one-way partition stay listed as dead.
agents: 14
places: 28
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 41904
roundsMax: 1783
settings: {groupMax: 16}
workload: {from: 263, to: 363, keys: 100}
operations:
  - {kind: members, at: [284, 307, 547, 907]}
  - {kind: members, at: 1633, expect: {exact: true}}
faults:
  - {kind: join, from: 338, to: 339, perRound: 14}
  - {kind: crash, from: 343, to: 344, count: 1}
  - {kind: restart, at: 443, renewed: true}
  - {kind: partition, from: 282, to: 632, share: 0.5, oneWay: true}
  - {kind: forget, at: 1032}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25}
