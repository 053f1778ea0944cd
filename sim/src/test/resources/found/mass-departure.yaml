# Nearly all agents leave at once, with the seeds and every node that the others know.
agents: 300
topology: hierarchical
fanout: 0
seed: 1
timing: network
roundsMax: 400
settings: {pairKeys: true}
network:
  latency: {kind: uniform, leastMillis: 0.1, mostMillis: 0.2}
machines: {agents: 300, cores: 2, sharedLoops: true, slowdown: 5}
workload: {from: 1}
expectations: {noLiveDeclaredDead: true, oneTreeWithinRounds: 300}
faults:
  - {kind: leave, at: 10, count: 280}
