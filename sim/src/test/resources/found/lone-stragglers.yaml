# A member whose relay and announcers all withhold an entry is offered it by the others with that relay.
agents: 10100
topology: hierarchical
fanout: 0
seed: 4
timing: lockstep
roundsMax: 60
workload: {from: 0, perRound: 1}
faults:
  - {kind: lie, from: 0, share: 0.5, behaviour: hiding}
expectations:
  heldWithinRounds: 14
