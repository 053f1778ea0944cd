# A swarm grows from one agent by up to 5 % per round. Groups form, elect leaders and split while every round has a
# write, and no write is lost.
agents: 1
places: 1000
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 320
workload: {from: 0, to: 170, perRound: 1}
faults:
  - {kind: join, from: 1, to: 170, perRound: 1, share: 0.05}
expectations:
  oneTreeWithinRounds: 120
  noWriteLost: true
