# The peers whose datagrams arrive first are rejoining, so stale agents must ask others for a history.
agents: 5
places: 7
bootstrap: seeds
fanout: 0
seed: 701414
roundsMax: 2538
settings: {tombstoneMillis: 31000, entriesByAgent: [0, 0, 0, 0, 0, 0, 0], capacityBytes: 10000}
network: {regions: {names: [a0, a1, a2, a3, a4, a5, a6], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 30, to: 289, keys: 7, deletes: 0.1, churn: 0.3, deletesFrom: 60, burstRounds: 30, pauseRounds: 200}
faults:
  - {kind: partition, from: 259, to: 759, share: 1.0, region: a1}
  - {kind: skip, at: 488, seconds: 172800}
  - {kind: partition, from: 238, to: 888, share: 1.0, region: [a2, a3, a4]}
  - {kind: join, from: 489, to: 490, perRound: 2}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
