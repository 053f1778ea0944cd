# A unit's leader takes no directory from its own group's new leader.
agents: 24
places: 36
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 2195
roundsMax: 720
settings: {groupMax: 4}
workload: {from: 180}
facts: {readings: 1}
operations:
  - {kind: members, at: [200, 209, 215, 220, 226, 236, 246, 255, 259, 264, 275, 280, 284, 294, 303]}
  - {kind: count, at: [200, 207, 211, 217, 222, 228, 239, 246, 256, 264, 269, 273, 280, 291, 299]}
  - {kind: aggregate, at: [200, 211, 222, 229, 233, 240, 246, 256, 265, 274, 278, 282, 288, 292, 300]}
  - {kind: rollup, at: 200, by: group, every: 10, rounds: 110}
faults:
  - {kind: loss, from: 252, to: 282, share: 0.5}
  - {kind: crash, from: 226, to: 227, share: 0.2, of: leaders}
  - {kind: restart, at: 286, kept: true}
  - {kind: join, from: 240, to: 252}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
