summary: >
  Agents change counters, sets, maps, maxima and minima for two minutes, through partitions, crashes and restarts, on a
  network that loses, duplicates and reorders datagrams. All agents end with the exact values, and each counter with
  one entry.
agents: 12
timing: network
roundsMax: 2500
settings:
  tombstoneMillis: 31000
network: {loss: 0.02, duplication: 0.05, reordering: 0.1}
workload:
  to: 600
  perRound: 0
  merging: {perRound: 1, compact: true}
faults:
  - {kind: partition, from: 20, to: 220, share: 0.4}
  - {kind: crash, at: 60, count: 3}
  - {kind: restart, at: 100, kept: true}
  - {kind: leave, at: 130, count: 2}
  - {kind: restart, at: 160, kept: true}
  - {kind: partition, from: 470, to: 540, share: 0.25}
  - {kind: crash, at: 500, count: 2}
  - {kind: restart, at: 570, kept: true}
