summary: >
  Beside three servers, a job starts every second for two minutes. Each registers a service and lives for up to 20 s,
  and half are killed. The servers keep their leader, the last jobs join as fast as the first, and all are forgotten.
agents: 3
topology: hierarchical
fanout: 0
timing: network
roundsMax: 1400
settings: {pairKeys: true}
workload: {to: 599, pauseRounds: 24}
jobs: {perRound: 0.2, to: 599, lifetimeRounds: 25, lifetimeRoundsMax: 100, endAt: 620, killed: 0.5}
operations:
  - {kind: lookup, service: job, at: [100, 300, 500]}
  - {kind: members, at: 1221, expect: {exact: true}}
expectations: {writesSurvive: true, noLiveDeclaredDead: true}
