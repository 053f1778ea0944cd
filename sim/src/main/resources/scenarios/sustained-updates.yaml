# Random agents out of 100 write five updates per round for 20 rounds. Each soon reaches all agents, and no write is
# lost.
agents: 100
timing: lockstep
roundsMax: 36
workload: {from: 0, to: 19, perRound: 5}
expectations:
  convergedWithinRounds: 9
  noWriteLost: true
  noLiveDeclaredDead: true
