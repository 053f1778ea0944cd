summary: one agent writes outlying numbers, and the others detect the anomaly
agents: 40
roundsMax: 600
workload: {to: 500, perRound: 0, opinions: anomaly}
expectations:
  patterns: anomaly
