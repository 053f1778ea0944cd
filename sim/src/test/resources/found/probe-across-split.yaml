# A probe that outlasts a split does not add its suspect to the other half.
agents: 8
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 4100566
roundsMax: 1501
settings:
  groupMax: 8
network:
  latency:
    kind: uniform
    leastMillis: 1.0
    mostMillis: 3.0
  regions:
    names:
      - a
      - b
      - c
    block: 2
    latency:
      kind: constant
      millis: 1.0
machines:
  agents: 1
  cores: 1
workload:
  from: 220
  to: 225
  keys: 3
  merging:
    perRound: 1
    exact: false
facts:
  tags: 1
  tagValues: 3
  services: 4
  readings: 1
operations:
  - kind: members
    at:
      - 281
      - 330
      - 425
      - 431
  - kind: members
    at: 1351
    expect:
      exact: true
  - kind: choose
    at:
      - 314
      - 346
      - 592
      - 609
    count: 3
  - kind: choose
    at: 1351
    count: 3
    expect:
      exact: true
  - kind: aggregate
    at:
      - 306
      - 361
      - 401
      - 816
    with: plain
  - kind: aggregate
    at: 1351
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 230
      - 331
      - 375
      - 450
    service: service1
  - kind: lookup
    at: 1351
    service: service1
    expect:
      exact: true
  - kind: rollup
    at: 1351
    by: group
    every: 10
    rounds: 20
    expect:
      exact: true
faults:
  - kind: slow
    from: 150
    to: 350
    share: 1.0
    region: a
  - kind: load
    from: 150
    to: 350
    share: 0.997
    region: b
  - kind: load
    from: 150
    to: 350
    share: 0.997
    region: c
  - kind: pause
    from: 234
    to: 242
    count: 2
  - kind: crash
    from: 253
    to: 254
    count: 1
  - kind: restart
    at: 263
    renewed: true
  - kind: partition
    from: 234
    to: 263
    share: 1.0
    region: b
  - kind: partition
    from: 263
    to: 273
    share: 1.0
    region: c
  - kind: pause
    from: 173
    to: 203
    count: 1
  - kind: crash
    from: 194
    to: 195
    count: 1
  - kind: restart
    at: 195
  - kind: pause
    from: 200
    to: 215
    count: 2
  - kind: crash
    from: 203
    to: 204
    count: 1
  - kind: restart
    at: 204
  - kind: forget
    at: 750
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
