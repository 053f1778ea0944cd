summary: >
  Two operators start to rotate the swarm's key at once, and their agents crash. The plans have forked, and the next
  rotation still leaves all agents with one key.
agents: 6
fanout: 0
roundsMax: 900
workload: {perRound: 0}
faults:
  - {kind: loss, from: 0, to: 4, share: 1}
  - {kind: crash, at: 4, share: 1}
  - {kind: restart, at: 6, kept: true}
operations:
  - {kind: rotate, at: 1, agent: 0}
  - {kind: rotate, at: 2, agent: 1}
  - {kind: rotate, at: 100, agent: 1, expect: {exact: true}}
