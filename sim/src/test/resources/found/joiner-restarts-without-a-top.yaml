# An agent leaves with its whole group before it has heard of the top. After their restart, its leader has yet to find the tree.
agents: 21
places: 31
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 27184
roundsMax: 400
settings: {groupMax: 6}
facts: {readings: 1}
operations:
  - {kind: members, at: [200, 206, 213, 217, 223, 229, 238, 245, 256, 262, 268, 276, 281, 289, 296, 304, 312, 319, 323, 327, 333, 343]}
  - {kind: count, at: [200, 208, 218, 228, 239, 247, 255, 266, 272, 277, 286, 293, 301, 308, 316, 327, 336, 343]}
  - {kind: aggregate, at: [200, 211, 216, 224, 235, 245, 255, 266, 276, 281, 287, 292, 303, 311, 318, 328, 336]}
faults:
  - {kind: join, from: 225, to: 235}
  - {kind: crash, from: 213, to: 214, share: 0.1, of: leaders}
  - {kind: restart, at: 313, kept: true}
  - {kind: leave, at: 235, share: 0.7}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
