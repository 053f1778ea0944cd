# A swarm grows from one agent by up to 5 % per round. Groups have at most 16 members, so units split as often as they
# would with 100,000 agents, and a tree of three levels forms.
agents: 1
places: 1500
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 300
settings: {groupMax: 16}
faults:
  - {kind: join, from: 1, to: 150, perRound: 1, share: 0.05}
expectations:
  oneTreeWithinRounds: 100
