# The followers of a restarted leader do not take their group for the whole swarm.
agents: 10
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 4100791
roundsMax: 2012
settings:
  tombstoneMillis: 31000
  groupMax: 8
  forgetMillis: 80000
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
    latency:
      kind: constant
      millis: 40.0
machines:
  agents: 1
  cores: 1
workload:
  from: 227
  to: 327
  keys: 3
  deletes: 0.3
  merging:
    perRound: 1
    exact: false
operations:
  - kind: members
    at:
      - 240
      - 272
      - 356
      - 363
  - kind: members
    at: 1862
    expect:
      exact: true
faults:
  - kind: slow
    from: 150
    to: 350
    share: 1.0
    region: a
  - kind: slow
    from: 150
    to: 350
    share: 1.0
    oneRoundIn: 4
    region: b
  - kind: pause
    from: 199
    to: 249
    count: 3
  - kind: crash
    from: 210
    to: 211
    count: 1
  - kind: restart
    at: 220
  - kind: partition
    from: 199
    to: 220
    share: 0.33
  - kind: partition
    from: 220
    to: 250
    share: 1.0
    region: a
  - kind: leave
    at: 202
    count: 2
    inTurn: true
    kept: true
  - kind: leave
    at: 242
    count: 2
    inTurn: true
    kept: true
  - kind: leave
    at: 282
    count: 2
    inTurn: true
    kept: true
  - kind: leave
    at: 322
    count: 2
    inTurn: true
    kept: true
  - kind: restart
    at: 232
    kept: true
    moved: true
    staleSeeds: true
  - kind: restart
    at: 272
    kept: true
    moved: true
    staleSeeds: true
  - kind: restart
    at: 312
    kept: true
    moved: true
    staleSeeds: true
  - kind: restart
    at: 352
    kept: true
    moved: true
    staleSeeds: true
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  deletionsSurvive: true
  collectsWithinRounds: 1500
  omittedRoundsMax: 25
  dataIsSafe: true
