# Violated omittedRoundsMax: a member leaves for another tree behind a one-way partition, before it lists any as dead.
agents: 5
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 3202343
roundsMax: 1407
settings: {groupMax: 8}
workload:
  from: 282
  to: 312
  merging: {perRound: 1}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
- kind: members
  at: [378, 400, 542, 699]
- kind: members
  at: 1257
  expect: {exact: true}
- kind: members
  at: [391, 443, 635, 749]
  where: tag0=1
- kind: members
  at: 1257
  where: tag0=1
  expect: {exact: true}
- kind: aggregate
  at: [317, 421, 570, 613]
  with: plain
- kind: aggregate
  at: 1257
  with: plain
  expect: {exact: true}
- kind: lookup
  at: [325, 395, 554, 665]
  service: service1
- kind: lookup
  at: 1257
  service: service1
  expect: {exact: true}
faults:
- {kind: slow, from: 189, to: 192, count: 2}
- {kind: partition, from: 307, to: 657, share: 0.5, oneWay: true}
- {kind: partition, from: 273, to: 423, share: 0.1, oneWay: true}
- {kind: sleep, from: 250, to: 350, count: 2}
expectations: {heldByAllLive: false, writesSurvive: true, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
