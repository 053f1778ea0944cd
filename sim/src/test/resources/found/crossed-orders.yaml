# Two groups do not exchange false orders for ever.
agents: 13
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 3512
roundsMax: 2096
settings:
  tombstoneMillis: 31000
  groupMax: 16
  pairKeys: true
machines:
  agents: 50
  cores: 1
workload:
  from: 269
  to: 299
  keys: 20
  deletes: 0.3
facts:
  tags: 1
  tagValues: 3
  services: 4
  readings: 1
operations:
  - kind: members
    at: 1946
    expect:
      exact: true
  - kind: choose
    at: 1946
    count: 3
    expect:
      exact: true
  - kind: aggregate
    at: 1946
    with: plain
    expect:
      exact: true
  - kind: lookup
    at: 1946
    service: service1
    expect:
      exact: true
faults:
  - kind: loss
    from: 197
    to: 347
    share: 1.0
  - kind: lie
    from: 346
    to: 446
    count: 1
    behaviour: all
  - kind: crash
    from: 220
    to: 221
    count: 1
  - kind: loss
    from: 205
    to: 220
    share: 1.0
  - kind: restart
    at: 230
    kept: true
    count: 1
  - kind: restart
    at: 235
    kept: true
    staleSeeds: true
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
