# Four regions that agents declare as their zone, and that their addresses do not reveal. A swarm that grows from one
# agent ends with each group in one region.
agents: 1
places: 600
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
roundsMax: 400
workload: {from: 0, to: 170, perRound: 1}
network:
  latency: {kind: uniform, leastMillis: 4, mostMillis: 8}
  regions: {count: 4, labelled: true, latency: {kind: uniform, leastMillis: 15, mostMillis: 25}}
faults:
  - {kind: join, from: 1, to: 170, perRound: 1, share: 0.05}
expectations:
  oneTreeWithinRounds: 200
  nearbyMates: 0.9
