summary: >
  For 30 s, 100 of a million agents crash and 100 join each second. A value that is written in the last second but one
  reaches all running agents within 1 s.
agents: 1000000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 155
workload: {from: 140, perRound: 1}
faults:
  - {kind: crash, from: 0, to: 150, count: 3000}
  - {kind: join, from: 0, to: 150, perRound: 20}
expectations:
  heldWithinRounds: 5
  noLiveDeclaredDead: true
