summary: each agent changes its opinion at random, and no pattern is detected
agents: 40
roundsMax: 600
workload: {to: 500, perRound: 0, opinions: calm}
expectations:
  patterns: none
