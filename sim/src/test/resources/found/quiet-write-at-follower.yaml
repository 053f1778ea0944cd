# Noisy writers at nodes stop at their estimate of the relays' load. A follower's is higher, and it refused quiet writes.
agents: 13
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 7002000
roundsMax: 200
settings:
  groupMax: 8
  pairKeys: true
network:
  latency:
    kind: uniform
    leastMillis: 1.0
    mostMillis: 3.0
machines:
  agents: 1
workload:
  perRound: 0
flood:
  agents: 3
  from: 150
  to: 172
  valueBytes: 700
