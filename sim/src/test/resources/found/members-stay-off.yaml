# A stale agent revives no write that its peers had, although half of the members were off.
agents: 6
bootstrap: seeds
fanout: 0
seed: 342
roundsMax: 2335
settings: {tombstoneMillis: 31000, forgetMillis: 80000}
network: {regions: {names: [a0, a1, a2, a3, a4, a5]}}
workload: {to: 204, deletes: 0.1}
faults:
  - {kind: crash, at: 0, region: [a3, a4, a5]}
  - {kind: leave, at: 92, kept: true, region: a0}
  - {kind: restart, at: 684, kept: true, region: a0}
expectations: {heldByAllLive: false, dataIsSafe: true}
