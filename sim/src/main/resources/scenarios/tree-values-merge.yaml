summary: >
  Agents of a tree change counters, sets, maps, maxima and minima while a zone is cut off and others crash and restart.
  All agents end with the exact values, and each counter with one entry.
agents: 300
topology: hierarchical
fanout: 0
roundsMax: 2000
settings:
  tombstoneMillis: 31000
workload:
  to: 150
  perRound: 0
  merging: {perRound: 1, compact: true}
faults:
  - {kind: cut, from: 20, to: 120}
  - {kind: crash, at: 40, count: 10}
  - {kind: restart, at: 80, kept: true}
