# Members that join after their leader has announced its leave still follow it, so that it finds a successor.
agents: 4
places: 12
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 1319
roundsMax: 1838
settings:
  groupMax: 8
  pairKeys: true
  storeByAgent:
    - 435000
network:
  latency:
    kind: uniform
    leastMillis: 10.0
    mostMillis: 12.0
  bandwidth: 1250000
workload:
  from: 150
  to: 179
  valueBytes: 17000
  valueBytesMax: 60000
  keys: 5
  deletes: 0.2
  ending: 0.3
  ttlMillis: 20000
faults:
  - kind: replace
    from: 180
    to: 188
    count: 8
    atOnce: 2
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
