summary: >
  The network loses 10 %, then 30 %, then 50 % of all datagrams. Every write still reaches all agents within 4 s.
agents: 50
timing: network
roundsMax: 250
workload: {from: 0, to: 160, perRound: 1}
faults:
  - {kind: loss, from: 10, to: 60, share: 0.1}
  - {kind: loss, from: 60, to: 110, share: 0.3}
  - {kind: loss, from: 110, to: 160, share: 0.5}
expectations:
  writesSurvive: true
  heldWithinRounds: 20
  recoveredWithinRounds: 20
