# A newcomer to a tree is not ready without an entry that was multicast just before it joined.
agents: 12
places: 24
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 89
roundsMax: 2205
settings:
  groupMax: 8
  eagerBytesMax: 32768
network:
  latency:
    kind: uniform
    leastMillis: 40.0
    mostMillis: 42.0
  bandwidth: 1250000
workload:
  from: 150
  to: 327
  valueBytes: 17000
  valueBytesMax: 60000
  pauseRounds: 2
faults:
  - kind: replace
    from: 195
    to: 555
    count: 12
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
