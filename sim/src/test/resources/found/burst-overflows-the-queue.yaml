# A burst of writes in a single group does not overflow the writer's queue.
agents: 19
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 5100075
roundsMax: 835
settings:
  groupMax: 128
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
  agents: 1
  from: 10
  to: 85
  valueBytes: 700
expectations:
  healthyWithinRounds: 600
