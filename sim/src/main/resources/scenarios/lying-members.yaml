summary: >
  For 20 s five members lie in every datagram: about who is alive, what they hold, what others wrote. No write
  is lost, and 4 s after the last lie all agents agree and know who lives.
agents: 50
timing: network
roundsMax: 250
workload: {from: 0, to: 120, perRound: 1}
faults:
  - {kind: lie, from: 5, to: 105, count: 5}
expectations:
  writesSurvive: true
  recoveredWithinRounds: 20
