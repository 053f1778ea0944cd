# Agents on empty disks found a swarm behind a partition, and answer a second after its end.
agents: 5
bootstrap: resting
topology: hierarchical
fanout: 0
seed: 3201075
roundsMax: 1825
settings: {tombstoneMillis: 31000, groupMax: 128, pairKeys: true, forgetMillis: 80000}
network:
  regions:
    names: [a, b, c]
    latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}
workload: {from: 54, to: 134}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
- {kind: lookup, at: 8, service: service0, watch: true}
- {kind: register, at: 1675, service: service0}
- kind: members
  at: [126, 139, 157, 274]
- kind: members
  at: 1675
  expect: {exact: true}
- kind: members
  at: [83, 196, 225, 243]
  where: tag0=1
- kind: members
  at: 1675
  where: tag0=1
  expect: {exact: true}
- kind: aggregate
  at: [82, 130, 158, 165]
  with: plain
- kind: aggregate
  at: 1675
  with: plain
  expect: {exact: true}
- kind: lookup
  at: [70, 85, 98, 129]
  service: service1
- kind: lookup
  at: 1675
  service: service1
  expect: {exact: true}
faults:
- {kind: partition, from: 84, to: 124, share: 1.0, region: b}
- {kind: crash, from: 94, to: 95, share: 1.0, region: b}
- {kind: restart, at: 104, moved: true, renewed: true, staleSeeds: true}
- {kind: pause, from: 115, to: 175, count: 2}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, collectsWithinRounds: 1500, omittedRoundsMax: 25, dataIsSafe: true}
