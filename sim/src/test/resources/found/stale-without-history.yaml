# A stale agent that was never in sync does not publish the values of others.
agents: 6
places: 17
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 7000040
roundsMax: 2180
settings:
  groupMax: 8
  entriesMax: 120
network:
  duplication: 0.05
workload:
  from: 145
  to: 495
  keys: 112
  deletes: 0.6
operations:
  - kind: members
    at:
      - 241
      - 529
      - 610
      - 872
  - kind: members
    at: 2030
    expect:
      exact: true
  - kind: rollup
    at: 145
    by: unit
    every: 10
    rounds: 1385
faults:
  - kind: join
    from: 165
    to: 166
    perRound: 11
  - kind: crash
    from: 178
    to: 179
    count: 1
  - kind: restart
    at: 208
    kept: true
    count: 1
    moved: true
  - kind: restart
    at: 213
    kept: true
  - kind: partition
    from: 169
    to: 1029
    share: 0.1
  - kind: crash
    from: 229
    to: 230
    share: 0.9
  - kind: restart
    at: 239
    kept: true
    staleSeeds: true
  - kind: crash
    from: 169
    to: 170
    share: 1.0
  - kind: forget
    at: 1429
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
