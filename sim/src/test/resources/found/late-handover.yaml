# A late leader gives partial answers until it lists the dead that its new members have reported.
agents: 12
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 5300054
roundsMax: 1200
settings:
  tombstoneMillis: 31000
  groupMax: 8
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
    block: 4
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
      - 229
      - 247
      - 442
      - 524
  - kind: members
    at: 1050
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
    oneRoundIn: 4
    region: b
  - kind: pause
    from: 173
    to: 176
    count: 6
  - kind: crash
    from: 177
    to: 178
    count: 1
  - kind: restart
    at: 180
  - kind: partition
    from: 173
    to: 180
    share: 1.0
    region: c
  - kind: partition
    from: 180
    to: 190
    share: 0.33
  - kind: partition
    from: 176
    to: 206
    share: 1.0
    oneWay: true
    region: c
  - kind: partition
    from: 218
    to: 1000000
    share: 0.5
expectations:
  heldByAllLive: false
  omittedRoundsMax: 25
  dataIsSafe: true
