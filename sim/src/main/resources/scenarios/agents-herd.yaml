summary: all agents move to one opinion within seconds, and detect the herding
agents: 40
roundsMax: 600
workload: {to: 500, perRound: 0, opinions: herding}
expectations:
  patterns: herding
