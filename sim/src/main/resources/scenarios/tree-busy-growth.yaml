summary: >
  300 agents with pair keys join through three seeds within 30 s, while an issuer's writes spread. They overload two
  cores. Within another minute they are one healthy tree, and no agent is declared dead.
agents: 3
places: 301
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
roundsMax: 900
settings: {pairKeys: true}
network:
  latency: {kind: uniform, leastMillis: 0.1, mostMillis: 0.2}
# The event loops of a growing real fleet get 42 % of its CPU time. Most of the rest goes to the JIT and the store.
machines: {agents: 301, cores: 2, sharedLoops: true, slowdown: 2.4}
workload: {from: 1, to: 150, perRound: 1, keys: 20, valueBytes: 500}
faults:
  - {kind: join, from: 1, to: 150, perRound: 2, first: true}
expectations:
  noLiveDeclaredDead: true
  healthyWithinRounds: 350
