# An answer may count an agent that has just crashed beside its successor, which is late and not ready yet.
agents: 3
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 4000215
roundsMax: 1601
settings:
  tombstoneMillis: 31000
  groupMax: 16
  pairKeys: true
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
    latency:
      kind: constant
      millis: 10.0
machines:
  agents: 1
workload:
  from: 234
  to: 334
  keys: 3
  deletes: 0.3
  ending: 0.5
  ttlMillis: 20000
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
    at: 1451
    service: service0
  - kind: members
    at:
      - 322
      - 542
      - 584
      - 717
  - kind: members
    at: 1451
    expect:
      exact: true
  - kind: members
    at:
      - 398
      - 574
      - 596
      - 797
    where: tag0=1
  - kind: members
    at: 1451
    where: tag0=1
    expect:
      exact: true
  - kind: aggregate
    at:
      - 283
      - 586
      - 642
      - 702
    with: plain
  - kind: aggregate
    at: 1451
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 497
      - 639
      - 804
      - 816
    service: service1
  - kind: lookup
    at: 1451
    service: service1
    expect:
      exact: true
faults:
  - kind: load
    from: 150
    to: 450
    share: 0.997
    region: a
  - kind: slow
    from: 150
    to: 450
    share: 1.0
    region: b
  - kind: crash
    from: 278
    to: 279
    count: 1
  - kind: restart
    at: 279
    renewed: true
  - kind: forget
    at: 850
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
