# Random agents write 20 updates per second, which share datagrams, with 5 % packet loss. No agent exceeds its send
# limit, each update spreads about as fast as a single one, and no write is lost.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 50
network:
  loss: 0.05
workload: {from: 0, to: 19, perRound: 4}
expectations:
  heldWithinRounds: 10
  noWriteLost: true
