# Old tombstones are collected soon after a late write has made room short.
agents: 9
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 3200931
roundsMax: 1544
settings:
  groupMax: 8
  entriesMax: 120
network:
  duplication: 0.05
  regions:
    names:
      - a
      - b
      - c
    block: 3
    labelled: true
    latency:
      kind: log-normal
      medianMillis: 0.5
      p99Millis: 2.0
workload:
  from: 145
  to: 495
  keys: 112
  deletes: 0.6
operations:
  - kind: members
    at:
      - 172
      - 419
      - 451
      - 500
  - kind: members
    at: 1394
    expect:
      exact: true
  - kind: census
    at: 1394
    openMillis: 10000
    expect:
      exact: true
faults:
  - kind: partition
    from: 242
    to: 245
    share: 0.1
    oneWay: true
  - kind: partition
    from: 193
    to: 393
    share: 0.2
  - kind: crash
    from: 293
    to: 294
    share: 0.5
  - kind: restart
    at: 303
    kept: true
    backupAge: 100
    moved: true
    staleSeeds: true
  - kind: crash
    from: 192
    to: 193
    of: group
  - kind: restart
    at: 292
    kept: true
    count: 1
    moved: true
    staleSeeds: true
  - kind: restart
    at: 342
    kept: true
    moved: true
    staleSeeds: true
  - kind: forget
    at: 793
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
