summary: half of the agents write at the same instants, and the others detect it
agents: 40
roundsMax: 600
workload: {to: 500, perRound: 0, opinions: lockstep}
expectations:
  patterns: lockstep
