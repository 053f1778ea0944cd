summary: >
  A million agents are at rest in a tree, on a local network with latencies. A random agent writes a value, and all
  agents hold it within 0.2 s.
agents: 1000000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 5
network:
  latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2}
workload: {perRound: 1}
expectations:
  heldWithinRounds: 1
  noLiveDeclaredDead: true
