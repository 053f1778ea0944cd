# An agent restarts after its group has split, and is too small for the tombstones that wait until it has found its tree.
agents: 6
places: 10
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 5003
roundsMax: 2426
settings: {groupMax: 8, entriesByAgent: [0, 0, 0, 14, 0, 0, 14, 14, 14, 14]}
network: {regions: {names: [a0, a1, a2, a3, a4, a5, a6, a7, a8, a9], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 150, to: 309, keys: 39, deletes: 0.5, ending: 0.6, ttlMillis: 2000, churn: 0.6, deletesFrom: 180, burstRounds: 30, pauseRounds: 100}
faults:
  - {kind: crash, from: 275, to: 276, share: 1.0, region: a3}
  - {kind: restart, at: 775, kept: true, region: a3}
  - {kind: join, from: 279, to: 280, perRound: 4}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
