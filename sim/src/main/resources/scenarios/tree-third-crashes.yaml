summary: >
  A third of the agents of a tree crash at once. Within 30 s the others form one tree with all its leaders, and their
  answers are whole and exact.
agents: 100000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 156
facts: {tags: 1}
workload: {perRound: 1}
faults:
  - {kind: crash, at: 5, share: 0.333}
operations:
  - {kind: members, at: 140, where: tag0=7, expect: {exact: true, withinMillis: 3000}}
  - {kind: count, at: 140, expect: {exact: true, withinMillis: 3000}}
expectations:
  noLiveDeclaredDead: true
  oneTreeWithinRounds: 150
