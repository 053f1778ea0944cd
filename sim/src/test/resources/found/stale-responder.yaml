# An agent that resumes after a pause does not answer from its old roster as if that were current.
agents: 9
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 4100709
roundsMax: 1421
settings:
  tombstoneMillis: 31000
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
    block: 3
    labelled: true
    latency:
      kind: constant
      millis: 1.0
machines:
  agents: 1
workload:
  from: 162
  to: 192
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
      - 168
      - 509
      - 525
      - 580
  - kind: members
    at: 1271
    expect:
      exact: true
  - kind: members
    at:
      - 212
      - 407
      - 521
      - 588
    where: tag0=1
  - kind: members
    at: 1271
    where: tag0=1
    expect:
      exact: true
  - kind: aggregate
    at:
      - 193
      - 314
      - 433
      - 467
    with: plain
  - kind: aggregate
    at: 1271
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 251
      - 260
      - 285
      - 477
    service: service1
  - kind: lookup
    at: 1271
    service: service1
    expect:
      exact: true
faults:
  - kind: slow
    from: 150
    to: 270
    share: 1.0
    region: a
  - kind: slow
    from: 150
    to: 270
    share: 1.0
    region: b
  - kind: pause
    from: 158
    to: 161
    count: 4
  - kind: crash
    from: 183
    to: 184
    count: 1
  - kind: restart
    at: 186
  - kind: partition
    from: 158
    to: 186
    share: 0.33
  - kind: partition
    from: 186
    to: 196
    share: 0.33
  - kind: pause
    from: 157
    to: 217
    count: 4
  - kind: partition
    from: 160
    to: 170
    share: 0.5
  - kind: forget
    at: 670
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
