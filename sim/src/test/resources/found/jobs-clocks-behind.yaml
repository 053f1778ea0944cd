# Violated "ready means synchronised": a job took its start for 30 s earlier than it was.
agents: 4
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 9
roundsMax: 1310
settings:
  groupMax: 8
workload:
  from: 10
  to: 559
  keys: 20
  deletes: 0.2
  ending: 0.3
  ttlMillis: 300000
  pauseRounds: 9
jobs:
  perRound: 0.0625
  from: 10
  to: 409
  lifetimeRounds: 150
  lifetimeRoundsMax: 150
  killed: 0.5
  apart: true
  clockSeconds: -30
  bandwidth: 125000
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  dataIsSafe: true
