summary: >
  Ten machines are suspended for 20 s, like laptops, and are declared dead. Within 4 s of resuming they have all writes
  that they missed, and all agents consider them alive.
agents: 50
timing: network
roundsMax: 250
workload: {from: 0, to: 130, perRound: 1}
faults:
  - {kind: sleep, from: 10, to: 110, count: 10}
expectations:
  writesSurvive: true
  heldWithinRounds: 10
  noLiveDeclaredDead: true
  recoveredWithinRounds: 20
