# A tree without faults. One update reaches all agents in the rounds that its levels need, no agent exceeds its send
# limit, and none is declared dead.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 10
workload: {from: 0, perRound: 1}
expectations:
  heldWithinRounds: 6
  noLiveDeclaredDead: true
