# Two swarms that formed on empty disks keep their entries when they meet.
agents: 6
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 701313
roundsMax: 3016
settings: {tombstoneMillis: 31000, pairKeys: true}
workload:
  to: 195
  merging: {perRound: 1, exact: false}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
- kind: members
  at: 2866
  expect: {exact: true}
- kind: members
  at: 2866
  where: tag0=1
  expect: {exact: true}
- kind: aggregate
  at: 2866
  with: plain
  expect: {exact: true}
- kind: lookup
  at: 2866
  service: service1
  expect: {exact: true}
faults:
- {kind: crash, from: 162, to: 163, share: 1.0}
- {kind: restart, at: 165, renewed: true}
- {kind: partition, from: 162, to: 965, share: 0.5}
- {kind: forget, at: 1365}
expectations: {dataIsSafe: true, heldByAllLive: false, healthyWithinRounds: 1500}
