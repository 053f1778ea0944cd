# Values that no agent has any more cost little traffic.
agents: 13
places: 26
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 714106
roundsMax: 2503
settings:
  groupMax: 8
  pairKeys: true
network:
  latency:
    kind: uniform
    leastMillis: 10.0
    mostMillis: 12.0
  bandwidth: 250000
workload:
  from: 150
  perRound: 20
  valueBytes: 17000
  valueBytesMax: 20000
faults:
  - kind: replace
    from: 200
    to: 213
    count: 13
    atOnce: 2
  - kind: crash
    from: 151
    to: 152
    count: 6
  - kind: restart
    at: 251
    kept: true
    valuesLost: 1.0
  - kind: forget
    at: 852
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
