# A minority that stops during a partition keeps its writes, even if it returns after it is forgotten.
agents: 6
topology: flat
bootstrap: resting
fanout: 0
roundsMax: 1800
settings: {tombstoneMillis: 31000, forgetMillis: 80000}
network:
  regions:
    names: [a, b, c]
    block: 1
workload: {from: 5, to: 150, deletes: 0.2}
faults:
- {kind: partition, from: 30, to: 200, region: c}
- {kind: crash, at: 170, region: c}
- {kind: restart, at: 1000, kept: true}
expectations: {dataIsSafe: true, heldByAllLive: false, healthyWithinRounds: 600}
