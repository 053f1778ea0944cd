# A leaving agent whose group has no room asks other groups.
agents: 13
places: 26
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 1710
roundsMax: 2192
settings:
  groupMax: 8
  storeByAgent:
    - 860000
network:
  latency:
    kind: uniform
    leastMillis: 40.0
    mostMillis: 42.0
workload:
  from: 150
  to: 151
  perRound: 40
  valueBytes: 17000
  valueBytesMax: 20000
faults:
  - kind: replace
    from: 152
    to: 542
    count: 13
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
