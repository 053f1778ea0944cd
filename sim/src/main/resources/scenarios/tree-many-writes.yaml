# Random agents write 200 values of 120 bytes per second for 3 s, with the default settings. Although every hop takes a
# whole round, each update reaches all agents within 3 s. No agent exceeds its send limit, and none is declared dead.
agents: 500
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 40
workload: {from: 2, to: 16, perRound: 40, valueBytes: 120}
expectations:
  heldWithinRounds: 15
  noWriteLost: true
  noLiveDeclaredDead: true
