# A group that restarts into another unit is not counted in both.
agents: 39
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 1052
roundsMax: 280
settings: {groupMax: 6}
workload: {from: 180}
facts: {readings: 1}
operations:
  - {kind: members, at: [200, 206, 210, 216, 223, 231]}
  - {kind: count, at: [200, 211, 220, 231]}
  - {kind: aggregate, at: [200, 209, 214, 218, 223, 233, 238]}
faults:
  - {kind: crash, from: 208, to: 209, of: group}
  - {kind: restart, at: 211, kept: true}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
