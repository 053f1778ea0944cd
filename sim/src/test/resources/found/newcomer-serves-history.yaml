# A stale agent reaches only a newcomer, whose history must cover that of the returning peer that it has matched.
agents: 5
places: 6
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 500453
roundsMax: 2751
settings: {groupMax: 8, memoryByAgent: [10000, 10000, 10000, 10000, 10000, 10000], capacityBytes: 10000}
network: {regions: {names: [a0, a1, a2, a3, a4, a5], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 150, to: 409, keys: 3, deletes: 0.7, ending: 0.3, ttlMillis: 40000, ttlMillisMax: 2419200000, ephemeral: 0.2, lasting: 2, churn: 0.3, deletesFrom: 180, burstRounds: 30, pauseRounds: 200}
faults:
  - {kind: crash, from: 145, to: 146, share: 1.0, region: [a2, a3, a4]}
  - {kind: loss, from: 912, to: 962, share: 0.4}
  - {kind: crash, from: 212, to: 213, share: 1.0, region: a0}
  - {kind: restart, at: 912, kept: true, region: a0}
  - {kind: join, from: 609, to: 610}
  - {kind: forget, at: 1100}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
