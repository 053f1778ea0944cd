# A group that restarts after its replacement stays listed beside it.
agents: 87
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 5000294
roundsMax: 1777
settings:
  groupMax: 8
workload:
  from: 307
  to: 407
program:
  class: io.murmur.sim.program.RandomCalls
  duration: 240000ms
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
    at: 1627
    service: service0
  - kind: members
    at:
      - 365
      - 460
      - 693
      - 1109
  - kind: members
    at: 1627
    expect:
      exact: true
  - kind: choose
    at:
      - 645
      - 724
      - 833
      - 854
    count: 3
  - kind: choose
    at: 1627
    count: 3
    expect:
      exact: true
  - kind: aggregate
    at:
      - 483
      - 563
      - 575
      - 859
    with: plain
  - kind: aggregate
    at: 1627
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 407
      - 731
      - 762
      - 839
    service: service1
  - kind: lookup
    at: 1627
    service: service1
    expect:
      exact: true
faults:
  - kind: leave
    at: 245
    count: 21
    kept: true
  - kind: restart
    at: 625
    renewed: true
  - kind: leave
    at: 314
    count: 17
    inTurn: true
    kept: true
  - kind: leave
    at: 354
    count: 17
    inTurn: true
    kept: true
  - kind: restart
    at: 344
    kept: true
    staleSeeds: true
  - kind: restart
    at: 384
    kept: true
    staleSeeds: true
  - kind: crash
    from: 240
    to: 241
    count: 28
  - kind: restart
    at: 243
    kept: true
    staleSeeds: true
  - kind: partition
    from: 187
    to: 287
    share: 0.33
  - kind: forget
    at: 1026
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
