# Versions go back only as far as the time that was followed.
agents: 6
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 4507
roundsMax: 1988
settings:
  tombstoneMillis: 31000
  groupMax: 128
workload:
  from: 5
  to: 77
  keys: 100
  deletes: 0.3
operations:
  - kind: members
    at: 1838
    expect:
      exact: true
  - kind: census
    at: 1838
    openMillis: 10000
    expect:
      exact: true
faults:
  - kind: disk
    from: 13
    to: 16
    count: 2
  - kind: partition
    from: 27
    to: 837
    share: 0.33
  - kind: crash
    from: 37
    to: 38
    share: 0.5
  - kind: restart
    at: 47
    kept: true
    moved: true
    staleSeeds: true
  - kind: clock
    from: 16
    to: 116
    share: 1.0
    seconds: 300
    together: true
  - kind: forget
    at: 1237
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
