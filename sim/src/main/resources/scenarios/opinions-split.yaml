summary: half of the agents change their opinion, and the others detect the split
agents: 40
roundsMax: 600
workload: {to: 500, perRound: 0, opinions: split}
expectations:
  patterns: split
