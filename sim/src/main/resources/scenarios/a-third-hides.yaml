summary: >
  A third of the members withhold every entry, and claim to be in sync. An honest agent's update still reaches all honest
  agents, unchanged, within 15 rounds.
agents: 1000
timing: lockstep
roundsMax: 60
workload: {from: 0, perRound: 1}
faults:
  - {kind: lie, from: 0, share: 0.3333334, behaviour: hiding}
expectations:
  noLiveDeclaredDead: true
  heldWithinRounds: 15
