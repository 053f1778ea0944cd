summary: >
  Five agents crash and restart without their state 12 s later, three times. The others detect each crash within 8 s,
  and no write is lost.
agents: 50
timing: network
roundsMax: 300
workload: {from: 0, to: 200, perRound: 1}
faults:
  - {kind: crash, at: 10, count: 5, every: 70, times: 3}
  - {kind: restart, at: 70, every: 70, times: 3}
expectations:
  writesSurvive: true
  noLiveDeclaredDead: true
  deadKnownWithinRounds: 40
  recoveredWithinRounds: 40
