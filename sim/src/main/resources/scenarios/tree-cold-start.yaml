# All agents start at once and know only three seeds, which try to join each other. One of them starts the tree, and all
# agents end up in it.
agents: 300
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 200
workload: {from: 120, to: 121, perRound: 1}
expectations:
  oneTreeWithinRounds: 150
