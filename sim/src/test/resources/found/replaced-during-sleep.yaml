# An agent resumes, and counts five replaced members beside their successors until it has probed them.
agents: 7
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 3203176
roundsMax: 1652
settings: {groupMax: 128, pairKeys: true}
network:
  regions:
    names: [a, b, c]
    labelled: true
    latency: {kind: constant, millis: 40.0}
workload: {from: 163, to: 263, keys: 100, deletes: 0.3}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
- kind: members
  at: [457, 734, 810, 837]
- kind: members
  at: 1502
  expect: {exact: true}
- kind: members
  at: [509, 739, 740, 977]
  where: tag0=1
- kind: members
  at: 1502
  where: tag0=1
  expect: {exact: true}
- kind: aggregate
  at: [217, 270, 851, 879]
  with: plain
- kind: aggregate
  at: 1502
  with: plain
  expect: {exact: true}
- kind: lookup
  at: [269, 355, 558, 779]
  service: service1
- kind: lookup
  at: 1502
  service: service1
  expect: {exact: true}
faults:
- {kind: sleep, from: 151, to: 501, count: 2}
- {kind: leave, at: 169, count: 1, kept: true}
- {kind: leave, at: 155, count: 1, inTurn: true, kept: true}
- {kind: leave, at: 195, count: 1, inTurn: true, kept: true}
- {kind: leave, at: 235, count: 1, inTurn: true, kept: true}
- {kind: leave, at: 275, count: 1, inTurn: true, kept: true}
- {kind: leave, at: 315, count: 1, inTurn: true, kept: true}
- {kind: restart, at: 185, renewed: true, staleSeeds: true}
- {kind: restart, at: 225, renewed: true, staleSeeds: true}
- {kind: restart, at: 265, renewed: true, staleSeeds: true}
- {kind: restart, at: 305, renewed: true, staleSeeds: true}
- {kind: restart, at: 345, renewed: true, staleSeeds: true}
- {kind: loss, from: 175, to: 178, share: 0.05}
- {kind: pause, from: 195, to: 205, count: 1}
- {kind: forget, at: 901}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, deletionsSurvive: true, collectsWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
