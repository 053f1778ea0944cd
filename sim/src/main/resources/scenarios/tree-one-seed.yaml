# A swarm grows to 900 agents that all have the same seed, which leads its group and soon the tree. It cannot serve all
# of them, so it refers them to other agents.
agents: 1
places: 900
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 320
workload: {perRound: 0}
faults:
  - {kind: join, from: 1, to: 109, perRound: 1, share: 0.05, first: true}
expectations:
  groupsWithinRounds: 150
  oneTreeWithinRounds: 200
