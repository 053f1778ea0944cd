# 5 % of all datagrams are lost, including relay jobs and their acknowledgements. Resends and announcements reach the
# agents that were missed, and the update arrives everywhere a few rounds later.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 20
network:
  loss: 0.05
workload: {from: 0, perRound: 1}
expectations:
  heldWithinRounds: 10
