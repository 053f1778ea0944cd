# A swarm grows from one agent by 5 % per round, each joining through three members, without writes. Measures the cost
# of forming a tree from seeds alone; --agents sets the final size.
agents: 1
places: 1500
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 450
workload: {perRound: 0}
faults:
  - {kind: join, from: 1, to: 120, perRound: 1, share: 0.05}
expectations:
  groupsWithinRounds: 100
  oneTreeWithinRounds: 250
