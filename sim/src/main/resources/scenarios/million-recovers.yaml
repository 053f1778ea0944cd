summary: >
  1 % of a million agents and 10 % of their leaders crash, under a lasting loss of 5 %. Within 20 s, the swarm has
  recovered and is one tree.
agents: 1000000
topology: hierarchical
fanout: 0
timing: lockstep
roundsMax: 120
network:
  loss: 0.05
workload: {from: 0, perRound: 1}
faults:
  - {kind: crash, from: 0, to: 5, share: 0.01}
  - {kind: crash, from: 0, to: 5, share: 0.1, of: leaders}
expectations:
  heldWithinRounds: 12
  recoveredWithinRounds: 100
  oneTreeWithinRounds: 100
