# Violated "no deletion is undone": an agent rejoins after a sleep, and then retransmits a value that it has discarded.
agents: 11
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 3203481
roundsMax: 1612
settings: {tombstoneMillis: 31000, groupMax: 8, pairKeys: true, entriesMax: 120}
network:
  obstacles: {nat: 0.6, forwarded: 0.2, symmetric: 0.3}
workload: {from: 145, to: 295, keys: 100, deletes: 0.6}
operations:
- kind: members
  at: 1462
  expect: {exact: true}
- {kind: rollup, at: 145, by: unit, every: 10, rounds: 817}
faults:
- {kind: partition, from: 150, to: 300, share: 0.1, oneWay: true}
- {kind: clock, from: 163, to: 263, share: 1.0, seconds: 300, together: true}
- {kind: sleep, from: 151, to: 831, count: 2, moved: true}
- {kind: restart, at: 861, kept: true, staleSeeds: true}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
