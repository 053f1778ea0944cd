# Violates: healthyWithinRounds
# docs/operate/guarantees.md: Every agent that can reach a seed joins
agents: 11
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 3203693
roundsMax: 1945
settings: {tombstoneMillis: 31000, groupMax: 8, forgetMillis: 80000, entriesMax: 120}
workload: {from: 145, to: 295, keys: 100, deletes: 0.6}
operations:
- kind: members
  at: [171, 300, 318, 395]
- kind: members
  at: 1795
  expect: {exact: true}
faults:
- {kind: sleep, from: 240, to: 243, count: 1}
- {kind: crash, from: 210, to: 211, count: 2}
- {kind: restart, at: 240, kept: true}
- {kind: leave, at: 248, count: 2, kept: true}
- {kind: loss, from: 227, to: 287, share: 1.0}
- {kind: partition, from: 218, to: 258, share: 0.2}
- {kind: crash, from: 228, to: 229, share: 0.9}
- {kind: restart, at: 238, kept: true, moved: true}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, collectsWithinRounds: 1500, omittedRoundsMax: 25, dataIsSafe: true}
