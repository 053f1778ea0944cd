summary: >
  Fifty agents are restarted for a new release, five at a time. Each batch leaves, is away for 2 s, and returns with what it
  held. Every write is everywhere within 2 s, and nobody is taken for dead.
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
