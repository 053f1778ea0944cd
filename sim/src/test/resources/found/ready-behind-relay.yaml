# An agent does not turn ready while it waits for a relay that lacks a value.
agents: 12
places: 36
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 489
roundsMax: 1850
settings:
  groupMax: 8
  eagerBytesMax: 32768
  storeByAgent:
    - 2060000
    - 460000
network:
  latency:
    kind: uniform
    leastMillis: 40.0
    mostMillis: 42.0
  bandwidth: 1250000
workload:
  from: 150
  to: 181
  perRound: 40
  valueBytes: 17000
  valueBytesMax: 20000
  deletes: 0.2
  pauseRounds: 30
faults:
  - kind: replace
    from: 176
    to: 200
    count: 24
    atOnce: 2
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
