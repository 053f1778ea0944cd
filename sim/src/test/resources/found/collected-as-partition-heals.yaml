# A healed partition makes an agent short of room. It must not collect deletions that a peer has yet to receive.
agents: 4
bootstrap: seeds
fanout: 0
seed: 500066
roundsMax: 2211
settings: {memoryByAgent: [0, 0, 0, 49600]}
network: {regions: {names: [a0, a1, a2, a3], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 30, to: 109, perRound: 8, keys: 17, deletes: 0.7, ending: 0.6, ttlMillis: 40000, ttlMillisMax: 120000, lasting: 6, churn: 0.6, burstRounds: 30, pauseRounds: 20}
faults:
  - {kind: partition, from: 61, to: 561, share: 1.0, region: [a2, a3]}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
