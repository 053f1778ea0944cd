# An owner returns from beyond the horizon with an ephemeral key, whose tombstone is collected a moment later.
agents: 4
places: 5
bootstrap: seeds
fanout: 0
seed: 601263
roundsMax: 2217
settings: {entriesByAgent: [0, 0, 48, 0, 48]}
network: {regions: {names: [a0, a1, a2, a3, a4], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 30, to: 189, perRound: 4, keys: 60, deletes: 0.7, ephemeral: 0.2, deletesFrom: 60, burstRounds: 30, pauseRounds: 100}
faults:
  - {kind: skip, at: 239, seconds: 3456000}
  - {kind: loss, from: 249, to: 299, share: 0.2}
  - {kind: crash, from: 139, to: 140, share: 1.0, region: a1}
  - {kind: restart, at: 249, kept: true, region: a1}
  - {kind: partition, from: 67, to: 567, share: 1.0, region: a3}
  - {kind: join, from: 199, to: 200}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
