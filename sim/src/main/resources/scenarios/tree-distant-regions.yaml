# Four unlabelled regions that differ only in latency, with each group in one region. New agents join a group in their
# own region, because it responds first.
agents: 800
places: 1200
topology: hierarchical
fanout: 0
timing: network
roundsMax: 450
workload: {from: 30, to: 230, perRound: 1}
network:
  latency: {kind: uniform, leastMillis: 4, mostMillis: 8}
  regions: {count: 4, block: 100, labelled: false, latency: {kind: uniform, leastMillis: 15, mostMillis: 25}}
faults:
  - {kind: join, from: 30, to: 230, perRound: 2}
expectations:
  oneTreeWithinRounds: 150
  nearbyMates: 0.6
