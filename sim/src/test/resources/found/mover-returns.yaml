# A complete lookup counts an agent once while it returns to its former group.
agents: 7
places: 10
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 4100631
roundsMax: 1501
settings:
  groupMax: 8
network:
  duplication: 0.05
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
    labelled: true
    latency:
      kind: constant
      millis: 1.0
machines:
  agents: 1
workload:
  from: 156
  to: 161
  keys: 100
  deletes: 0.3
  merging:
    perRound: 1
    exact: false
facts:
  tags: 1
  tagValues: 3
  services: 4
  readings: 1
operations:
  - kind: lookup
    at: 148
    service: service0
    watch: true
  - kind: register
    at: 1351
    service: service0
  - kind: members
    at:
      - 390
      - 440
      - 462
      - 523
  - kind: members
    at: 1351
    expect:
      exact: true
  - kind: members
    at:
      - 596
      - 651
      - 766
      - 826
    where: tag0=1
  - kind: members
    at: 1351
    where: tag0=1
    expect:
      exact: true
  - kind: aggregate
    at:
      - 510
      - 514
      - 643
      - 719
    with: plain
  - kind: aggregate
    at: 1351
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 245
      - 326
      - 417
      - 496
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
    oneRoundIn: 4
    region: a
  - kind: slow
    from: 150
    to: 350
    share: 1.0
    oneRoundIn: 6
    region: b
  - kind: pause
    from: 177
    to: 180
    count: 3
  - kind: crash
    from: 198
    to: 199
    count: 1
  - kind: restart
    at: 199
  - kind: pause
    from: 183
    to: 186
    count: 3
  - kind: crash
    from: 199
    to: 200
    count: 1
  - kind: restart
    at: 209
  - kind: partition
    from: 237
    to: 247
    share: 1.0
    oneWay: true
    region: a
  - kind: join
    from: 175
    to: 178
  - kind: forget
    at: 750
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  deletionsSurvive: true
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
