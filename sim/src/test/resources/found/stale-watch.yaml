# After a long pause, a watch that is marked stale still lists the former identity of a replaced agent.
agents: 9
places: 10
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 5000321
roundsMax: 1668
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
    latency:
      kind: constant
      millis: 40.0
machines:
  agents: 1
  cores: 1
workload:
  from: 157
  to: 257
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
    at: 1518
    service: service0
  - kind: members
    at:
      - 375
      - 423
      - 835
      - 970
  - kind: members
    at: 1518
    expect:
      exact: true
  - kind: choose
    at:
      - 343
      - 385
      - 864
      - 1008
    count: 3
  - kind: choose
    at: 1518
    count: 3
    expect:
      exact: true
  - kind: aggregate
    at:
      - 315
      - 393
      - 692
      - 923
    with: plain
  - kind: aggregate
    at: 1518
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 417
      - 740
      - 758
      - 971
    service: service1
  - kind: lookup
    at: 1518
    service: service1
    expect:
      exact: true
faults:
  - kind: slow
    from: 150
    to: 270
    share: 1.0
    oneRoundIn: 6
    region: a
  - kind: pause
    from: 169
    to: 219
    count: 3
  - kind: crash
    from: 183
    to: 184
    count: 1
  - kind: restart
    at: 186
  - kind: partition
    from: 169
    to: 186
    share: 1.0
    region: a
  - kind: partition
    from: 186
    to: 196
    share: 0.33
  - kind: pause
    from: 162
    to: 170
    count: 1
  - kind: crash
    from: 167
    to: 168
    count: 1
  - kind: restart
    at: 177
    renewed: true
  - kind: join
    from: 169
    to: 170
  - kind: pause
    from: 167
    to: 517
    count: 2
  - kind: forget
    at: 917
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
