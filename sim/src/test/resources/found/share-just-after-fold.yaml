# A new swarm folds a counter, and the shares of the old one arrive later in the same round.
agents: 7
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 3202964
roundsMax: 2292
settings: {tombstoneMillis: 31000, groupMax: 8}
workload:
  from: 281
  to: 381
  keys: 100
  deletes: 0.3
  ending: 0.5
  ttlMillis: 20000
  merging: {perRound: 1, exact: false}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
- kind: members
  at: [365, 762, 904, 1316]
- kind: members
  at: 2142
  expect: {exact: true}
- kind: members
  at: [653, 825, 1150, 1580]
  where: tag0=1
- kind: members
  at: 2142
  where: tag0=1
  expect: {exact: true}
- kind: aggregate
  at: [578, 875, 1324, 1500]
  with: plain
- kind: aggregate
  at: 2142
  with: plain
  expect: {exact: true}
- kind: lookup
  at: [284, 386, 810, 1165]
  service: service1
- kind: lookup
  at: 2142
  service: service1
  expect: {exact: true}
faults:
- {kind: pause, from: 344, to: 694, count: 3}
- {kind: partition, from: 311, to: 1141, share: 0.2}
- {kind: crash, from: 341, to: 342, share: 0.9}
- {kind: restart, at: 351, moved: true, renewed: true}
- {kind: crash, from: 214, to: 215, share: 1.0}
- {kind: restart, at: 274, renewed: true}
- {kind: forget, at: 1541}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
