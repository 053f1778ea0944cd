summary: >
  Ten machines sleep for 20 s, like laptops, and the others count them as dead. When they wake they have
  everything that was written meanwhile within 4 s, and all know that they live.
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
