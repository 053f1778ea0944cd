# A member that restarts in another group, without its last incarnation, does not stay dead in its former one.
agents: 86
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 5000264
roundsMax: 2258
settings:
  groupMax: 16
machines:
  agents: 10
workload:
  from: 177
  to: 182
  valueBytes: 1500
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
    at: 2108
    service: service0
  - kind: members
    at:
      - 262
      - 290
      - 467
      - 1281
  - kind: members
    at: 2108
    expect:
      exact: true
  - kind: members
    at:
      - 350
      - 425
      - 477
      - 546
    where: tag0=1
  - kind: members
    at: 2108
    where: tag0=1
    expect:
      exact: true
  - kind: aggregate
    at:
      - 504
      - 1159
      - 1381
      - 1608
    with: plain
  - kind: aggregate
    at: 2108
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 303
      - 782
      - 1169
      - 1189
    service: service1
  - kind: lookup
    at: 2108
    service: service1
    expect:
      exact: true
faults:
  - kind: disk
    from: 206
    to: 556
    count: 9
  - kind: partition
    from: 207
    to: 1107
    share: 0.5
  - kind: crash
    from: 307
    to: 308
    share: 0.9
  - kind: restart
    at: 317
    kept: true
    moved: true
    staleSeeds: true
  - kind: slow
    from: 241
    to: 271
    count: 45
  - kind: loss
    from: 235
    to: 385
    share: 0.5
  - kind: forget
    at: 1507
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
