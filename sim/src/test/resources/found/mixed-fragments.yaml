# Fragments of two entries with one version blame nobody.
agents: 9
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 3164
roundsMax: 1052
settings:
  tombstoneMillis: 31000
  groupMax: 8
  pairKeys: true
workload:
  to: 224
  valueBytes: 1500
  keys: 100
  deletes: 0.3
  merging:
    perRound: 1
operations:
  - kind: members
    at: 902
    expect:
      exact: true
  - kind: rollup
    at: 902
    by: group
    every: 10
    rounds: 20
    expect:
      exact: true
faults:
  - kind: clock
    from: 152
    to: 302
    share: 1.0
    seconds: 3600
    together: true
  - kind: slow
    from: 210
    to: 213
    count: 2
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
