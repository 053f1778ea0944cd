# Violates: no partial answer is called whole
# docs/operate/guarantees.md: about a minute if the observer itself is cut off or overloaded
agents: 8
places: 10
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 5000070
roundsMax: 1780
settings:
  tombstoneMillis: 31000
  groupMax: 128
  forgetMillis: 80000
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
workload:
  from: 12
  to: 112
  merging:
    perRound: 1
    exact: false
program:
  class: io.murmur.sim.program.RandomCalls
  duration: 61000ms
facts:
  tags: 1
  tagValues: 3
  services: 4
  readings: 1
operations:
  - kind: members
    at:
      - 136
      - 172
      - 190
      - 191
  - kind: members
    at: 1630
    expect:
      exact: true
  - kind: members
    at:
      - 25
      - 126
      - 228
      - 230
    where: tag0=1
  - kind: members
    at: 1630
    where: tag0=1
    expect:
      exact: true
  - kind: aggregate
    at:
      - 100
      - 123
      - 213
      - 230
    with: plain
  - kind: aggregate
    at: 1630
    with: plain
    expect:
      exact: true
  - kind: lookup
    at:
      - 80
      - 106
      - 164
      - 218
    service: service1
  - kind: lookup
    at: 1630
    service: service1
    expect:
      exact: true
faults:
  - kind: slow
    from: 10
    to: 130
    share: 1.0
    oneRoundIn: 2
    region: a
  - kind: slow
    from: 10
    to: 130
    share: 1.0
    oneRoundIn: 6
    region: b
  - kind: pause
    from: 14
    to: 17
    count: 2
  - kind: crash
    from: 42
    to: 43
    count: 1
  - kind: restart
    at: 52
  - kind: pause
    from: 22
    to: 30
    count: 2
  - kind: crash
    from: 50
    to: 51
    count: 1
  - kind: restart
    at: 51
  - kind: pause
    from: 19
    to: 34
    count: 1
  - kind: crash
    from: 21
    to: 22
    count: 1
  - kind: restart
    at: 22
    renewed: true
  - kind: partition
    from: 19
    to: 22
    share: 0.33
  - kind: partition
    from: 22
    to: 32
    share: 0.33
  - kind: join
    from: 20
    to: 22
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  collectsWithinRounds: 1500
  omittedRoundsMax: 25
  dataIsSafe: true
