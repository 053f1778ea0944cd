# Random agents write 20 updates per second, which share datagrams, with 5 % packet loss. No agent exceeds its send
# limit, each update spreads about as fast as a single one, and no write is lost.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 60
network:
  loss: 0.05
workload: {from: 10, to: 29, perRound: 4}
expectations:
  heldWithinRounds: 10
  noWriteLost: true
