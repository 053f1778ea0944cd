# A member that leaves a leaderless group is awaited, even if that lists nobody as dead.
agents: 5
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 4100775
roundsMax: 2344
settings:
  tombstoneMillis: 31000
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
    labelled: true
    latency:
      kind: constant
      millis: 1.0
machines:
  agents: 1
  cores: 1
workload:
  from: 164
  to: 194
  keys: 20
  deletes: 0.3
program:
  class: io.murmur.sim.program.RandomCalls
  duration: 353000ms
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
    at: 2194
    service: service0
  - kind: members
    at:
      - 860
      - 1131
      - 1469
      - 1625
  - kind: members
    at: 2194
    expect:
      exact: true
  - kind: choose
    at:
      - 290
      - 321
      - 1198
      - 1609
    count: 3
  - kind: choose
    at: 2194
    count: 3
    expect:
      exact: true
  - kind: aggregate
    at:
      - 417
      - 517
      - 698
      - 1324
    with: plain
  - kind: aggregate
    at: 2194
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 166
      - 338
      - 558
      - 698
    service: service1
  - kind: lookup
    at: 2194
    service: service1
    expect:
      exact: true
faults:
  - kind: slow
    from: 150
    to: 350
    share: 1.0
    oneRoundIn: 2
    region: a
  - kind: load
    from: 150
    to: 350
    share: 0.997
    region: b
  - kind: pause
    from: 185
    to: 193
    count: 1
  - kind: crash
    from: 192
    to: 193
    count: 1
  - kind: restart
    at: 202
  - kind: partition
    from: 185
    to: 202
    share: 1.0
    region: b
  - kind: partition
    from: 202
    to: 212
    share: 1.0
    region: c
  - kind: pause
    from: 244
    to: 294
    count: 1
  - kind: crash
    from: 254
    to: 255
    count: 1
  - kind: restart
    at: 255
    renewed: true
  - kind: partition
    from: 244
    to: 255
    share: 1.0
    region: a
  - kind: partition
    from: 255
    to: 265
    share: 0.33
  - kind: pause
    from: 152
    to: 160
    count: 2
  - kind: crash
    from: 169
    to: 170
    count: 1
  - kind: restart
    at: 179
    renewed: true
  - kind: partition
    from: 161
    to: 171
    share: 1.0
    region: c
  - kind: partition
    from: 243
    to: 1193
    share: 0.2
    oneWay: true
  - kind: forget
    at: 1593
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
