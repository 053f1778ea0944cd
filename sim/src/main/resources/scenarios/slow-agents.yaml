summary: >
  For 20 s, a fifth of the agents are so busy that they respond only every 0.8 s. No agent is declared dead, and every
  write reaches all agents within 2 s.
agents: 50
timing: network
roundsMax: 200
workload: {from: 0, to: 120, perRound: 1}
faults:
  - {kind: slow, from: 10, to: 110, share: 0.2, oneRoundIn: 4}
expectations:
  writesSurvive: true
  heldWithinRounds: 10
  noLiveDeclaredDead: true
  recoveredWithinRounds: 10
