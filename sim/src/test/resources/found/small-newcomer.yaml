# A newcomer that has refused entries is not ready.
agents: 3
bootstrap: seeds
fanout: 0
seed: 413
roundsMax: 1722
settings: {entriesByAgent: [0, 0, 28, 28]}
workload: {to: 43}
faults:
  - {kind: join, from: 36, to: 37}
expectations: {heldByAllLive: false, dataIsSafe: true}
