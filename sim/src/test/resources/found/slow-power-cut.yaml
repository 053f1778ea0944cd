# After a power cut, the last agents start one by one on a saturated machine, and are slow to greet the others.
agents: 60
topology: hierarchical
fanout: 0
seed: 1
timing: network
roundsMax: 600
settings: {pairKeys: true}
network:
  latency: {kind: uniform, leastMillis: 0.1, mostMillis: 0.2}
machines: {agents: 60, cores: 1, sharedLoops: true, slowdown: 12}
workload: {from: 1}
expectations: {noLiveDeclaredDead: true, healthyWithinRounds: 400}
faults:
  - {kind: crash, at: 20, share: 1}
  - {kind: restart, at: 25, kept: true, count: 40}
  - {kind: restart, at: 100, kept: true, count: 1, every: 5, times: 20}
