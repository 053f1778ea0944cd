# Violated "no deletion is undone": a full side of a partition collected tombstones that the other lacked.
agents: 4
topology: flat
fanout: 0
roundsMax: 2500
settings: {entriesByAgent: [60]}
workload: {from: 10, to: 500, lasting: 0, keys: 30, deletes: 0.3, churn: 0.5, deletesFrom: 150, pauseRounds: 1}
faults: [{kind: partition, from: 120, to: 1100, share: 0.5}]
expectations: {heldByAllLive: false, dataIsSafe: true, healthyWithinRounds: 1200}
