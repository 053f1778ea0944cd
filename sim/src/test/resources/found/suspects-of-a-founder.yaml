# A member that founds its group again behind a one-way partition is awaited by those that it only suspects.
agents: 3
places: 4
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 4100326
roundsMax: 2121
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
    labelled: true
    latency:
      kind: constant
      millis: 10.0
machines:
  agents: 1
  cores: 1
workload:
  from: 162
  to: 167
  keys: 100
  deletes: 0.3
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
    at: 1971
    service: service0
  - kind: members
    at:
      - 404
      - 564
      - 851
      - 1361
  - kind: members
    at: 1971
    expect:
      exact: true
  - kind: members
    at:
      - 174
      - 224
      - 868
      - 1090
    where: tag0=1
  - kind: members
    at: 1971
    where: tag0=1
    expect:
      exact: true
  - kind: aggregate
    at:
      - 419
      - 765
      - 866
      - 1446
    with: plain
  - kind: aggregate
    at: 1971
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 303
      - 855
      - 1096
      - 1268
    service: service1
  - kind: lookup
    at: 1971
    service: service1
    expect:
      exact: true
  - kind: rollup
    at: 162
    by: group
    every: 10
    rounds: 1309
faults:
  - kind: load
    from: 150
    to: 270
    share: 0.997
    region: a
  - kind: slow
    from: 150
    to: 270
    share: 1.0
    oneRoundIn: 4
    region: b
  - kind: slow
    from: 150
    to: 270
    share: 1.0
    oneRoundIn: 6
    region: c
  - kind: pause
    from: 163
    to: 193
    count: 1
  - kind: crash
    from: 182
    to: 183
    count: 1
  - kind: restart
    at: 185
  - kind: join
    from: 159
    to: 160
  - kind: partition
    from: 160
    to: 970
    share: 1.0
    oneWay: true
    region: a
  - kind: forget
    at: 1370
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  deletionsSurvive: true
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
