# A writer in a small swarm pushes to every peer, however slow.
agents: 12
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 5000249
roundsMax: 878
settings:
  groupMax: 128
  pairKeys: true
network:
  latency:
    kind: uniform
    leastMillis: 1.0
    mostMillis: 3.0
machines:
  agents: 8
  cores: 1
workload:
  perRound: 0
flood:
  agents: 1
  from: 10
  to: 85
faults:
  - kind: lie
    from: 58
    to: 128
    count: 1
    behaviour: hiding
expectations:
  healthyWithinRounds: 600
