# After a power cut, agents return at new addresses and in other groups. Their false deaths circulate for minutes.
seed: 4
agents: 300
topology: hierarchical
fanout: 0
timing: network
bootstrap: resting
roundsMax: 900
workload: {from: 0, to: 4, perRound: 1}
faults:
  - {kind: crash, at: 40, share: 1}
  - {kind: restart, at: 60, kept: true, moved: true, count: 30, every: 10, times: 10}
operations:
  - {kind: members, at: [200]}
  - {kind: members, at: 750, expect: {exact: true}}
expectations: {healthyWithinRounds: 600, writesSurvive: true}
