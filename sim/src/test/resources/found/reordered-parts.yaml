# A part stays superseded when a repair reorders versions.
agents: 2
places: 3
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 3265
roundsMax: 1047
workload:
  to: 297
  merging:
    perRound: 1
facts:
  tags: 1
  readings: 1
faults:
  - kind: clock
    from: 199
    to: 229
    share: 0.33
    seconds: 300
expectations:
  heldByAllLive: false
  writesSurvive: true
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
