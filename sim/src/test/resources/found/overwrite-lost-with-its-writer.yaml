# Writers crash for good while they overwrite large values. Each key keeps its old value, or has the new one.
agents: 6
fanout: 0
timing: network
seed: 1
roundsMax: 1200
network:
  latency:
    kind: uniform
    leastMillis: 40.0
    mostMillis: 42.0
workload:
  from: 100
  to: 140
  keys: 12
  valueBytes: 200000
faults:
  - kind: crash
    at: 141
    count: 3
expectations:
  heldByAllLive: false
  healthyWithinRounds: 900
  dataIsSafe: true
