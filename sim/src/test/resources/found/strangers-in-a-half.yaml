# Two agents join a group together, and its split puts only them into one half. They must meet, and elect a leader.
agents: 25
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 20023
roundsMax: 490
settings: {groupMax: 4}
workload: {from: 180}
facts: {readings: 1}
operations:
  - {kind: members, at: [200, 208, 214, 224, 233, 240, 250, 261, 271, 279, 287, 298, 304, 314, 323, 331, 340, 346, 357, 363, 373, 383, 394, 398, 403]}
  - {kind: count, at: [200, 211, 216, 226, 232, 238, 248, 257, 267, 277, 288, 293, 301, 306, 314, 318, 329, 338, 345, 355, 363, 370, 377, 383, 389, 397, 401]}
  - {kind: aggregate, at: [200, 210, 217, 228, 238, 247, 251, 258, 266, 273, 279, 288, 298, 309, 316, 326, 336, 343, 353, 362, 373, 380, 385, 389, 396, 407]}
  - {kind: census, at: 309, openMillis: 10000}
faults:
  - {kind: crash, from: 205, to: 206, of: group}
  - {kind: partition, from: 200, to: 260, share: 0.33}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
