# A key expires below the watermark, so agents remove it without a tombstone.
agents: 5
bootstrap: seeds
fanout: 0
timing: network
seed: 503039
roundsMax: 4230
settings: {entriesByAgent: [14, 14, 14, 14, 14], capacityBytes: 50400}
network: {regions: {names: [a0, a1, a2, a3, a4], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 30, to: 109, keys: 9, deletes: 0.7, ending: 0.6, ttlMillis: 3600000, ttlMillisMax: 2419200000, lasting: 9, burstRounds: 30, pauseRounds: 20}
faults:
  - {kind: crash, from: 78, to: 79, share: 1.0, region: a4}
  - {kind: skip, at: 180, seconds: 7200}
  - {kind: sleep, from: 80, to: 2580, share: 1.0, region: a1}
  - {kind: forget, at: 2579}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
