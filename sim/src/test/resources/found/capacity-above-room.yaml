# The capacity exceeds what the agents can hold. Their deletions must stay within their bounds.
agents: 4
places: 5
bootstrap: seeds
fanout: 0
seed: 500444
roundsMax: 2405
settings: {tombstoneMillis: 31000, memoryByAgent: [13600, 13600, 13600, 13600, 13600], capacityBytes: 40800}
network: {regions: {names: [a0, a1, a2, a3, a4], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 30, to: 409, perRound: 2, valueBytes: 4, keys: 9, deletes: 0.1, ending: 0.3, ttlMillis: 3600000, ttlMillisMax: 600000, lasting: 9, churn: 0.6, burstRounds: 60, pauseRounds: 100}
faults:
  - {kind: crash, from: 25, to: 26, share: 1.0, region: [a2, a3]}
  - {kind: sleep, from: 169, to: 669, share: 1.0, region: a0}
  - {kind: partition, from: 55, to: 755, share: 1.0, region: a1}
  - {kind: join, from: 349, to: 350}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
