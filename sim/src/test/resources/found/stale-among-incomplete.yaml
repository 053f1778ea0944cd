# The only agent with room is stale, and its incomplete peers serve no history.
agents: 4
bootstrap: seeds
fanout: 0
timing: network
seed: 502347
roundsMax: 2131
settings: {tombstoneMillis: 60000, forgetMillis: 80000, entriesByAgent: [9, 9, 0, 9]}
network: {regions: {names: [a0, a1, a2, a3], latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 30, to: 189, keys: 7, deletes: 0.1, ending: 0.6, ttlMillis: 2000, ttlMillisMax: 120000, lasting: 7, churn: 0.6, deletesFrom: 60, burstRounds: 30, pauseRounds: 100}
faults:
  - {kind: loss, from: 431, to: 481, share: 0.2}
  - {kind: partition, from: 131, to: 431, share: 1.0, region: a2}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
