summary: >
  One of 300 members lies in every way for 20 s. No honest agent is declared dead, silenced or blamed, no entry is lost,
  and every write reaches all honest agents within 4 s.
agents: 300
timing: network
roundsMax: 500
settings: {tombstoneMillis: 31000, pairKeys: true}
workload: {from: 0, to: 100, perRound: 1}
faults:
  - {kind: lie, from: 50, to: 150, count: 1, behaviour: all}
expectations:
  noLiveDeclaredDead: true
  writesSurvive: true
  heldWithinRounds: 20
