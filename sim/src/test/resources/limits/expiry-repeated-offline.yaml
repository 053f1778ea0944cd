# Violates: an end deletes no later write
# docs/internals/protocol/deletions.md: Only its writer repeats an offline deletion
agents: 4
bootstrap: seeds
fanout: 0
seed: 601204
roundsMax: 2324
settings: {tombstoneMillis: 60000, forgetMillis: 80000, memoryByAgent: [17600, 0, 0, 0]}
network: {regions: {names: [a0, a1, a2, a3], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 30, to: 249, perRound: 2, keys: 17, deletes: 0.3, ending: 0.6, ttlMillis: 20000, ttlMillisMax: 600000, lasting: 6, churn: 0.3, burstRounds: 60, pauseRounds: 100}
faults:
  - {kind: skip, at: 274, seconds: 172800}
  - {kind: partition, from: 174, to: 674, share: 1.0, region: a3}
  - {kind: partition, from: 168, to: 668, share: 1.0, region: [a2, a3]}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
