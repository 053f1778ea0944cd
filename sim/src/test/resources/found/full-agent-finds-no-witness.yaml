# A restarted agent that is too small for the tombstones has no peer in its group that is current.
agents: 6
places: 10
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 601451
roundsMax: 2466
settings: {tombstoneMillis: 31000, groupMax: 8, entriesByAgent: [0, 40, 0, 0, 40, 10, 20, 10, 20, 10]}
network: {regions: {names: [a0, a1, a2, a3, a4, a5, a6, a7, a8, a9], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 150, to: 439, perRound: 2, valueBytes: 4, keys: 28, deletes: 0.3, ending: 0.6, ttlMillis: 20000, churn: 0.75, deletesFrom: 180, burstRounds: 30, pauseRounds: 100}
faults:
  - {kind: loss, from: 766, to: 816, share: 0.2}
  - {kind: crash, from: 266, to: 267, share: 1.0, region: a1}
  - {kind: restart, at: 766, kept: true, region: a1}
  - {kind: partition, from: 176, to: 676, share: 1.0, region: [a2, a3, a4, a5]}
  - {kind: join, from: 639, to: 640, perRound: 4}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
