summary: >
  A third of the clocks are wrong by up to a minute. Every write still reaches all agents within 2 s, and the latest
  write wins.
agents: 50
timing: network
roundsMax: 250
workload: {from: 0, to: 150, perRound: 1, keys: 30}
faults:
  - {kind: clock, from: 20, to: 120, share: 0.33, seconds: 60}
expectations:
  writesSurvive: true
  heldWithinRounds: 10
  noLiveDeclaredDead: true
  recoveredWithinRounds: 10
