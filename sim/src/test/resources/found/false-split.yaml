# Members that obeyed a false split can return to their group.
agents: 7
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 1216
roundsMax: 1916
settings:
  pairKeys: true
network:
  regions:
    names:
      - a
      - b
      - c
    latency:
      kind: constant
      millis: 10.0
machines:
  agents: 10
  cores: 1
workload:
  from: 155
  to: 160
  valueBytes: 40000
operations:
  - kind: members
    at: 1766
    expect:
      exact: true
faults:
  - kind: partition
    from: 166
    to: 176
    share: 1.0
    region: b
  - kind: lie
    from: 166
    to: 266
    count: 1
    behaviour: usurping
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
