# An agent does not turn ready while it waits to retry a value that a peer now has.
agents: 4
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 1213
roundsMax: 1902
settings:
  groupMax: 8
  eagerBytesMax: 32768
  storeByAgent:
    - 1560000
network:
  latency:
    kind: uniform
    leastMillis: 2.0
    mostMillis: 4.0
  bandwidth: 1250000
workload:
  from: 150
  perRound: 20
  valueBytes: 17000
  valueBytesMax: 60000
faults:
  - kind: leave
    at: 151
    count: 1
  - kind: crash
    from: 151
    to: 152
    count: 2
  - kind: restart
    at: 251
    kept: true
    valuesLost: 0.3
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
