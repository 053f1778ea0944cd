# A retired member that is elected keeps its unit's directory.
agents: 30
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 51
roundsMax: 359
settings: {groupMax: 4}
network: {loss: 0.01}
workload: {from: 180}
facts: {readings: 1}
operations:
  - {kind: members, at: [200, 204, 212, 216, 223, 229, 237, 242, 253, 264, 275, 279, 284, 288, 298, 309]}
  - {kind: count, at: [200, 210, 218, 223, 227, 231, 239, 247, 252, 260, 266, 273, 282, 292, 298, 304, 313]}
  - {kind: aggregate, at: [200, 205, 213, 218, 228, 235, 241, 252, 257, 264, 272, 277, 282, 288, 292, 297, 305]}
faults:
  - {kind: loss, from: 254, to: 354, share: 0.1}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
