# Retries for values that nobody has leave a tree idle.
agents: 7
places: 14
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 5000414
roundsMax: 2473
workload:
  from: 75
  to: 151
  perRound: 20
  valueBytes: 8000
  valueBytesMax: 60000
  keys: 25
faults:
  - kind: replace
    from: 152
    to: 222
    count: 3
  - kind: crash
    from: 152
    to: 153
    count: 3
  - kind: restart
    at: 153
    kept: true
    valuesLost: 1.0
  - kind: partition
    from: 147
    to: 197
    share: 0.2
  - kind: forget
    at: 822
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
