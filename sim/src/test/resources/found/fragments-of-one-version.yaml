# An agent that has begun to reassemble an entry gets the one that replaces it with the same version.
agents: 10
places: 20
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 1784
roundsMax: 2702
settings:
  groupMax: 8
  storeByAgent:
    - 685000
network:
  latency:
    kind: uniform
    leastMillis: 2.0
    mostMillis: 4.0
  bandwidth: 1250000
workload:
  from: 150
  perRound: 40
  valueBytes: 8000
  valueBytesMax: 20000
  keys: 25
faults:
  - kind: replace
    from: 151
    to: 451
    count: 10
  - kind: crash
    from: 200
    to: 201
    count: 5
  - kind: restart
    at: 220
    kept: true
    valuesLost: 1.0
  - kind: forget
    at: 1051
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
