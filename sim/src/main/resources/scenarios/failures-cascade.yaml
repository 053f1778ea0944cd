summary: agents crash one after another, and the others detect the cascade
agents: 40
roundsMax: 600
workload: {to: 500, perRound: 0, opinions: calm}
faults:
  - {kind: crash, at: 50, count: 1, every: 25, times: 8}
expectations:
  patterns: cascade
