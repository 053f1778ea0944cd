# Two rejoining agents also repair with the third, although they respond to each other first.
agents: 3
bootstrap: seeds
fanout: 0
seed: 900766
roundsMax: 2325
settings: {tombstoneMillis: 60000, entriesByAgent: [63, 63, 63], capacityBytes: 75600}
network:
  regions:
    names: [a0, a1, a2]
    latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}
workload: {to: 409, churn: 0.6, burstRounds: 30, pauseRounds: 100}
faults:
  - {kind: crash, from: 173, to: 174, share: 1.0, region: a0}
  - {kind: restart, at: 473, renewed: true, region: a0}
  - {kind: crash, from: 0, to: 175, share: 1.0, region: a1}
  - {kind: restart, at: 674, kept: true, region: a1}
  - {kind: partition, from: 165, to: 665, share: 1.0, region: a2}
expectations: {heldByAllLive: false, dataIsSafe: true}
