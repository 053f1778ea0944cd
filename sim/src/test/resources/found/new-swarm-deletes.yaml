# A new swarm that deletes an older value is a side of a partition.
agents: 3
places: 4
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 4100205
roundsMax: 2108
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
program:
  class: io.murmur.sim.program.RandomCalls
  duration: 306000ms
operations:
  - kind: members
    at:
      - 247
      - 410
      - 470
      - 1310
  - kind: members
    at: 1958
    expect:
      exact: true
faults:
  - kind: load
    from: 150
    to: 350
    share: 0.995
    region: a
  - kind: pause
    from: 185
    to: 188
    count: 1
  - kind: crash
    from: 194
    to: 195
    count: 1
  - kind: restart
    at: 195
  - kind: pause
    from: 163
    to: 178
    count: 1
  - kind: crash
    from: 169
    to: 170
    count: 1
  - kind: restart
    at: 172
  - kind: partition
    from: 163
    to: 172
    share: 0.33
  - kind: partition
    from: 172
    to: 202
    share: 1.0
    region: a
  - kind: crash
    from: 206
    to: 207
    of: group
  - kind: restart
    at: 956
    kept: true
  - kind: join
    from: 243
    to: 244
  - kind: forget
    at: 1357
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
