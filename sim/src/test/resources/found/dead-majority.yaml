# A writer that sleeps beyond the horizon revives no deleted key, although most members have crashed for good.
agents: 7
bootstrap: resting
fanout: 0
roundsMax: 3900
settings: {tombstoneMillis: 31000, entriesMax: 1200}
workload: {from: 5, to: 2900, deletes: 0.7}
faults:
  - {kind: crash, at: 50, count: 4}
  - {kind: sleep, from: 900, to: 3000, count: 1}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, deletionsSurvive: true, dataIsSafe: true}
