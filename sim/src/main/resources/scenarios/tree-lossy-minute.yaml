summary: >
  A tree loses 30 % of its datagrams for a minute. Within 30 s of the end it is one tree with all its leaders, and its
  answers are whole and exact.
agents: 10000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 456
facts: {tags: 1}
workload: {perRound: 1}
faults:
  - {kind: loss, from: 5, to: 305, share: 0.3}
operations:
  - {kind: members, at: 440, where: tag0=7, expect: {exact: true, withinMillis: 3000}}
  - {kind: count, at: 440, expect: {exact: true, withinMillis: 3000}}
expectations:
  oneTreeWithinRounds: 150
