summary: >
  Some agents are overloaded and six crash, repeatedly, until 30 are down. The survivors have every write and detect
  every crash. After all restart, membership converges within 4 s.
agents: 60
timing: network
roundsMax: 500
workload: {from: 0, to: 200, perRound: 1}
faults:
  - {kind: slow, from: 5, to: 20, share: 0.1, every: 20, times: 5}
  - {kind: crash, at: 20, count: 6, every: 20, times: 5}
  - {kind: restart, at: 260}
expectations:
  writesSurvive: true
  allKnownWithinRounds: 20
  deadKnownWithinRounds: 150
  recoveredWithinRounds: 250
