# Violates: healthyWithinRounds
# docs/operate/guarantees.md: shut a member out
agents: 8
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 701391
roundsMax: 1874
settings: {tombstoneMillis: 31000, groupMax: 128, pairKeys: true}
network: {duplication: 0.05}
workload: {from: 24, to: 124, keys: 20, deletes: 0.3, ending: 0.5, ttlMillis: 2000}
operations:
- kind: members
  at: 1724
  expect: {exact: true}
- kind: census
  at: 1724
  openMillis: 10000
  expect: {exact: true}
faults:
- {kind: lie, from: 24, to: 54, count: 1}
- {kind: lie, from: 194, to: 224, count: 1, behaviour: impersonating}
expectations: {dataIsSafe: true, heldByAllLive: false, healthyWithinRounds: 1500}
