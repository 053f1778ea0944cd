# An agent revives no key when it returns to a swarm that has had to collect.
agents: 5
topology: flat
bootstrap: resting
fanout: 0
roundsMax: 3900
settings: {tombstoneMillis: 31000, forgetMillis: 80000, entriesMax: 1200}
workload: {from: 5, to: 2900, deletes: 0.7}
faults:
  - {kind: crash, at: 600, count: 1}
  - {kind: restart, at: 3000, kept: true}
expectations: {dataIsSafe: true, heldByAllLive: false, healthyWithinRounds: 600, deletionsSurvive: true}
