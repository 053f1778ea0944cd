# Agents find each other within two minutes after a total loss of the network.
agents: 6
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 705234
roundsMax: 1063
settings: {groupMax: 16}
network:
  regions:
    names: [a, b, c]
    block: 2
    latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}
workload: {from: 156, to: 256}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
- kind: members
  at: [178, 246, 248, 383]
- kind: members
  at: 913
  expect: {exact: true}
- kind: members
  at: [186, 228, 349, 390]
  where: tag0=1
- kind: members
  at: 913
  where: tag0=1
  expect: {exact: true}
- kind: aggregate
  at: [214, 244, 273, 344]
  with: plain
- kind: aggregate
  at: 913
  with: plain
  expect: {exact: true}
- kind: lookup
  at: [185, 275, 354, 365]
  service: service1
- kind: lookup
  at: 913
  service: service1
  expect: {exact: true}
faults:
- {kind: loss, from: 163, to: 313, share: 1.0}
- {kind: disk, from: 164, to: 167, count: 3}
expectations: {dataIsSafe: true, heldByAllLive: false, writesSurvive: true, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25}
