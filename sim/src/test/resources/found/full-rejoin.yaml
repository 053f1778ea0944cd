# Agents that tombstones have filled keep every live key while they rejoin.
agents: 3
bootstrap: seeds
fanout: 0
seed: 513
roundsMax: 1752
settings: {tombstoneMillis: 31000, memoryByAgent: 40000}
workload: {from: 30, to: 102, perRound: 4, lasting: 2, churn: 0.6}
expectations: {heldByAllLive: false, dataIsSafe: true}
