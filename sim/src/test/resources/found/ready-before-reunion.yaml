# A group that restarts waits for a value that only other groups store.
agents: 7
places: 14
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 1448
roundsMax: 2553
settings:
  groupMax: 8
network:
  latency:
    kind: uniform
    leastMillis: 40.0
    mostMillis: 42.0
workload:
  from: 150
  to: 151
  perRound: 20
  valueBytes: 17000
  valueBytesMax: 20000
faults:
  - kind: replace
    from: 152
    to: 159
    count: 7
  - kind: crash
    from: 201
    to: 202
    count: 3
  - kind: restart
    at: 301
    kept: true
    valuesLost: 1.0
  - kind: forget
    at: 902
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
