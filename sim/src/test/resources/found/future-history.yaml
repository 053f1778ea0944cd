# A history that ends in the future witnesses no restart.
agents: 7
bootstrap: resting
topology: hierarchical
fanout: 0
seed: 7127
roundsMax: 1165
workload:
  to: 79
  valueBytes: 16384
program:
  class: io.murmur.sim.program.RandomCalls
  duration: 118000ms
facts:
  tags: 1
  tagValues: 3
  services: 4
  readings: 1
operations:
  - kind: members
    at: 1019
    expect:
      exact: true
  - kind: choose
    at: 1019
    count: 3
    expect:
      exact: true
  - kind: aggregate
    at: 1019
    with: plain
    expect:
      exact: true
  - kind: lookup
    at: 1019
    service: service1
    expect:
      exact: true
faults:
  - kind: partition
    from: 65
    to: 415
    share: 0.5
  - kind: crash
    from: 104
    to: 105
    share: 1.0
  - kind: restart
    at: 114
    kept: true
  - kind: partition
    from: 104
    to: 214
    share: 0.5
  - kind: clock
    from: 63
    to: 213
    share: 1.0
    seconds: 86400
    together: true
expectations:
  heldByAllLive: false
  writesSurvive: true
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
