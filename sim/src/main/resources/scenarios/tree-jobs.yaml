summary: >
  Beside 1,000 lasting agents, 150 jobs start each second for ten minutes. Each lives for a minute, and half are killed.
  No group of a lasting agent loses its leader, and two minutes after the last job, none is lost.
agents: 1000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 4000
workload: {to: 2999, pauseRounds: 299}
jobs: {perRound: 30, to: 2999, lifetimeRounds: 300, killed: 0.5}
operations:
  - {kind: members, at: 3900, expect: {exact: true}}
expectations: {writesSurvive: true}
