# Violates: lasting agents keep their leaders
# docs/operate/guarantees.md: A merge can leave a unit without a leader for 15 s
agents: 8
bootstrap: resting
topology: hierarchical
fanout: 0
seed: 5200230
roundsMax: 1080
settings:
  groupMax: 8
workload:
  to: 329
  deletes: 0.2
  ending: 0.3
  pauseRounds: 9
jobs:
  perRound: 2.5
  from: 10
  to: 29
  lifetimeRounds: 150
  lifetimeRoundsMax: 300
  killed: 1.0
  adds: true
operations:
  - kind: members
    at:
      - 15
      - 40
      - 65
      - 90
      - 115
      - 140
      - 165
      - 190
      - 215
      - 240
      - 265
      - 290
      - 315
      - 340
      - 365
      - 390
      - 415
  - kind: members
    at: 930
    expect:
      exact: true
  - kind: lookup
    at:
      - 15
      - 40
      - 65
      - 90
      - 115
      - 140
      - 165
      - 190
      - 215
      - 240
      - 265
      - 290
      - 315
      - 340
      - 365
      - 390
      - 415
    service: job
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
