# A watch resumes with the answer that it had before three agents joined.
agents: 6
places: 9
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 3202552
roundsMax: 2308
settings: {groupMax: 8}
machines: {agents: 50, cores: 1}
workload: {from: 147, to: 152, valueBytes: 5000, keys: 100}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
- {kind: lookup, at: 148, service: service0, watch: true}
- {kind: register, at: 2158, service: service0}
- kind: members
  at: [358, 359, 388, 967]
- kind: members
  at: 2158
  expect: {exact: true}
- kind: choose
  at: [310, 568, 922, 1445]
  count: 3
- kind: choose
  at: 2158
  count: 3
  expect: {exact: true}
- kind: aggregate
  at: [236, 553, 766, 1570]
  with: plain
- kind: aggregate
  at: 2158
  with: plain
  expect: {exact: true}
- kind: lookup
  at: [152, 176, 1063, 1256]
  service: service1
- kind: lookup
  at: 2158
  service: service1
  expect: {exact: true}
faults:
- {kind: loss, from: 158, to: 308, share: 0.2}
- {kind: sleep, from: 157, to: 1157, count: 1}
- {kind: leave, at: 151, count: 1, inTurn: true, kept: true}
- {kind: leave, at: 191, count: 1, inTurn: true, kept: true}
- {kind: leave, at: 231, count: 1, inTurn: true, kept: true}
- {kind: restart, at: 181, kept: true}
- {kind: restart, at: 221, kept: true}
- {kind: restart, at: 261, kept: true}
- {kind: join, from: 162, to: 165}
- {kind: forget, at: 1557}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
