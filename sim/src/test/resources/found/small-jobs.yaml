# Violated "the horizon shrinks only for room": servers collected tombstones for small jobs.
agents: 12
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 13
roundsMax: 1575
settings:
  groupMax: 8
workload:
  from: 150
  to: 824
  keys: 20
  deletes: 0.2
  churn: 0.7
  pauseRounds: 1
jobs:
  perRound: 5.0
  from: 650
  lifetimeRounds: 150
  lifetimeRoundsMax: 300
  endAt: 824
  killed: 0.5
  entries: 60
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  dataIsSafe: true
