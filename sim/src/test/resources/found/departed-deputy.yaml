# A lone leader names a deputy that has left, and another tree waits for its confirmation.
agents: 3
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 5100083
roundsMax: 2411
settings:
  groupMax: 128
  pairKeys: true
network:
  duplication: 0.05
  obstacles:
    nat: 0.33
    forwarded: 0.2
    symmetric: 0.3
    missingLinks: 0.05
    oneWayLinks: 0.05
workload:
  from: 169
  to: 269
  keys: 20
  deletes: 0.3
facts:
  tags: 1
  tagValues: 3
  services: 4
  readings: 1
operations:
  - kind: members
    at: 2261
    expect:
      exact: true
  - kind: members
    at: 2261
    where: tag0=1
    expect:
      exact: true
  - kind: aggregate
    at: 2261
    with: plain
    expect:
      exact: true
  - kind: lookup
    at: 2261
    service: service1
    expect:
      exact: true
faults:
  - kind: lie
    from: 184
    to: 244
    count: 1
    behaviour: usurping
  - kind: crash
    from: 316
    to: 317
    count: 1
  - kind: partition
    from: 269
    to: 329
    share: 0.2
  - kind: leave
    at: 218
    count: 2
    kept: true
  - kind: restart
    at: 308
    renewed: true
  - kind: restart
    at: 359
    kept: true
  - kind: forget
    at: 760
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
