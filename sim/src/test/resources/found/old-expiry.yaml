# An expiry on one side of a partition of two days deletes no later write of the other.
agents: 6
bootstrap: seeds
fanout: 0
timing: network
seed: 21
roundsMax: 4578
network: {regions: {names: [a, b], block: 3}}
workload: {to: 349, keys: 8, ending: 0.6, ttlMillis: 3600000}
faults:
  - {kind: skip, at: 528, seconds: 172800}
  - {kind: partition, from: 278, to: 2928, region: b}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
