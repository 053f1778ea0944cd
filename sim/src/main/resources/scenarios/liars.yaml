summary: >
  A non-member spoofs members with 100 datagrams per round: noise, and altered copies of real ones. No agent accepts
  anything from them, and every write reaches all agents within 2 s.
agents: 50
timing: network
roundsMax: 200
workload: {from: 0, to: 100, perRound: 1}
faults:
  - {kind: hostile, from: 0, to: 100, perRound: 100}
expectations:
  writesSurvive: true
  heldWithinRounds: 10
  recoveredWithinRounds: 10
