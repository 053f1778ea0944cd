# A node of a leaderless unit does not vouch for groups that have moved since.
agents: 27
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 10694
roundsMax: 900
settings: {groupMax: 5}
workload: {from: 180}
facts: {readings: 1}
operations:
  - {kind: members, at: [200, 205, 212, 222, 226, 230, 237, 246, 251, 256, 266, 270, 275, 286, 294, 301, 306, 317]}
  - {kind: count, at: [200, 206, 215, 219, 224, 233, 243, 250, 256, 262, 268, 273, 277, 287, 298, 304, 312, 321]}
  - {kind: aggregate, at: [200, 208, 217, 228, 239, 244, 249, 253, 262, 272, 279, 283, 293, 302, 312, 321]}
  - {kind: rollup, at: 200, by: unit, every: 10, rounds: 212}
faults:
  - {kind: crash, from: 258, to: 259, share: 0.1, of: leaders}
  - {kind: restart, at: 261, kept: true}
  - {kind: loss, from: 204, to: 234, share: 0.5}
  - {kind: crash, from: 223, to: 224, share: 0.33, of: leaders}
  - {kind: restart, at: 226, kept: true}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
