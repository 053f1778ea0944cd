summary: >
  Twelve agents in small groups share two cores, and four of them are flooded with writes for 20 s. No quiet write is
  refused, and every write reaches all agents within 3 s.
agents: 12
topology: hierarchical
bootstrap: seeds
fanout: 0
timing: network
roundsMax: 300
settings: {groupMax: 8}
network: {latency: {kind: uniform, leastMillis: 1, mostMillis: 3}}
machines: {agents: 12}
workload: {perRound: 0}
flood: {agents: 4, from: 150, to: 249}
