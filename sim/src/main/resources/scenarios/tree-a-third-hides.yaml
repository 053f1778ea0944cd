summary: >
  A third of the members, relays and leaders of a tree withhold every entry, claim to be in sync and acknowledge multicast
  jobs that they drop. An honest agent's update still reaches all honest agents, unchanged, within 20 rounds.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 100
workload: {from: 0, perRound: 1}
faults:
  - {kind: lie, from: 0, share: 0.3333334, behaviour: hiding}
expectations:
  noLiveDeclaredDead: true
  heldWithinRounds: 20
