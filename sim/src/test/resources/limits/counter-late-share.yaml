# Violates: values are exact
# docs/guides/merging.md: A folded counter cannot distinguish a late addition
agents: 4
bootstrap: resting
fanout: 0
roundsMax: 2000
settings: {tombstoneMillis: 31000, forgetMillis: 80000}
network:
  regions:
    names: [a, b, c, d]
    block: 1
workload:
  from: 5
  to: 80
  perRound: 0
  merging: {perRound: 1, names: 1}
faults:
- {kind: partition, from: 30, to: 100, region: d}
- {kind: crash, at: 95, region: d}
- {kind: restart, at: 1000, kept: true}
expectations: {dataIsSafe: true, heldByAllLive: false, healthyWithinRounds: 600}
