# A third of all datagrams are duplicated, and a third are reordered. The swarm still converges.
agents: 200
timing: network
roundsMax: 20
network:
  duplication: 0.33
  reordering: 0.33
  latency: {kind: uniform, leastMillis: 1, mostMillis: 20}
workload: {from: 0, to: 10, perRound: 5, keys: 30}
expectations:
  convergedWithinRounds: 3
  noLiveDeclaredDead: true
