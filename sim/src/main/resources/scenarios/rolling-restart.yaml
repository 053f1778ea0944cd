summary: >
  Fifty agents are restarted for an upgrade, five at a time. Each batch leaves, is down for 2 s and returns with its
  state. Every write reaches all agents within 2 s, and no agent is declared dead.
agents: 50
timing: network
roundsMax: 250
workload: {from: 0, to: 200, perRound: 1}
faults:
  - {kind: leave, at: 5, count: 5, inTurn: true, every: 20, times: 10}
  - {kind: restart, at: 15, kept: true, every: 20, times: 10}
expectations:
  writesSurvive: true
  heldWithinRounds: 10
  recoveredWithinRounds: 10
  noLiveDeclaredDead: true
