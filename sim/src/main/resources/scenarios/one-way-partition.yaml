# For 10 s, a third of the swarm can receive from the rest but not send to it, so exchanges break halfway and probes
# fail in one direction. Afterwards the swarm converges, and no agent stays dead.
agents: 100
timing: network
roundsMax: 90
network:
  latency: {kind: uniform, leastMillis: 1, mostMillis: 5}
workload: {from: 0, to: 50, perRound: 1}
faults:
  - {kind: partition, from: 5, to: 55, share: 0.33, oneWay: true}
expectations:
  convergedWithinRounds: 8
  allKnownWithinRounds: 12
