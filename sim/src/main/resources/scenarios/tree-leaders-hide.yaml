summary: >
  Every leader, and a third of the other nodes, withhold entries and drop the multicast jobs that they
  acknowledge. Every write still reaches all honest agents within 20 rounds.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 100
workload: {from: 0, to: 4, perRound: 1}
faults:
  - {kind: lie, from: 0, share: 1, of: leaders, behaviour: hiding}
  - {kind: lie, from: 0, share: 0.3333334, of: relays, behaviour: hiding}
expectations:
  heldWithinRounds: 20
