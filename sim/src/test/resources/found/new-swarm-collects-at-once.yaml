# A new swarm meets old values and tombstones. It must not collect those before all of its agents have them.
agents: 4
places: 6
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 5000542
roundsMax: 1935
settings:
  tombstoneMillis: 31000
  groupMax: 8
  pairKeys: true
  entriesMax: 120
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
      millis: 1.0
machines:
  agents: 1
workload:
  from: 145
  to: 295
  keys: 100
  deletes: 0.6
operations:
  - kind: members
    at:
      - 232
      - 473
      - 665
      - 776
  - kind: members
    at: 1785
    expect:
      exact: true
faults:
  - kind: slow
    from: 150
    to: 450
    share: 1.0
    oneRoundIn: 4
    region: a
  - kind: load
    from: 150
    to: 450
    share: 0.997
    region: b
  - kind: pause
    from: 292
    to: 342
    count: 1
  - kind: crash
    from: 310
    to: 311
    count: 1
  - kind: restart
    at: 311
    renewed: true
  - kind: partition
    from: 292
    to: 311
    share: 1.0
    region: b
  - kind: partition
    from: 311
    to: 321
    share: 1.0
    region: b
  - kind: pause
    from: 151
    to: 181
    count: 1
  - kind: crash
    from: 180
    to: 181
    count: 1
  - kind: restart
    at: 190
    renewed: true
  - kind: leave
    at: 289
    count: 2
    kept: true
  - kind: crash
    from: 323
    to: 324
    share: 1.0
  - kind: restart
    at: 383
    count: 2
    renewed: true
  - kind: restart
    at: 783
    kept: true
    moved: true
  - kind: join
    from: 323
    to: 325
  - kind: forget
    at: 1184
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
