summary: >
  For 20 s, five Byzantine members falsify every datagram: liveness, their own state and other agents' entries. No write
  is lost, and state and membership converge within 4 s of the last false datagram.
agents: 50
timing: network
roundsMax: 250
workload: {from: 0, to: 120, perRound: 1}
faults:
  - {kind: lie, from: 5, to: 105, count: 5}
expectations:
  writesSurvive: true
  recoveredWithinRounds: 20
