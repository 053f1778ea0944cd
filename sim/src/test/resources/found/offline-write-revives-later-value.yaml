# An offline write revives a deleted key. Another stale agent then keeps its later value of that key.
agents: 7
places: 8
bootstrap: seeds
fanout: 0
seed: 1400176
roundsMax: 2260
settings: {entriesByAgent: [0, 0, 0, 0, 0, 0, 51, 51]}
network: {regions: {names: [a0, a1, a2, a3, a4, a5, a6, a7], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 30, to: 409, keys: 15, deletes: 0.5, ephemeral: 0.2, lasting: 14, churn: 0.75, deletesFrom: 90, burstRounds: 60, pauseRounds: 100}
faults:
  - {kind: partition, from: 67, to: 567, share: 1.0, region: a4}
  - {kind: partition, from: 95, to: 595, share: 1.0, region: [a1, a2, a3, a4, a5, a6]}
  - {kind: join, from: 609, to: 610}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
