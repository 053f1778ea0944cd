# No faults. One update reaches 1,000 agents in the number of rounds that theory predicts, and no agent is declared
# dead.
agents: 1000
timing: lockstep
roundsMax: 12
expectations:
  convergedWithinRounds: 8
  noLiveDeclaredDead: true
