# Violates: a flood delays no write
# docs/internals/protocol/flow.md: the first writes can take several seconds
agents: 13
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 5300365
roundsMax: 975
settings:
  groupMax: 8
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
  agents: 6
  from: 150
  to: 225
  valueBytes: 700
faults:
  - kind: loss
    from: 204
    to: 214
    share: 0.33
expectations:
  healthyWithinRounds: 600
