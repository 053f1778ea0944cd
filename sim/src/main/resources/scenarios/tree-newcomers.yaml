summary: >
  300 agents with pair keys join within 30 s, and nearly fill two cores. With most seeds, their greetings cause
  no false death, and they are one tree 15 s later.
agents: 1
places: 301
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
roundsMax: 300
settings: {pairKeys: true}
network:
  latency: {kind: uniform, leastMillis: 0.1, mostMillis: 0.2}
machines: {agents: 301, cores: 2, slowdown: 1.4}
workload: {perRound: 0}
faults:
  - {kind: join, from: 1, to: 151, perRound: 2, first: true}
expectations:
  noLiveDeclaredDead: true
  oneTreeWithinRounds: 75
