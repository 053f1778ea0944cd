summary: >
  300 agents share two cores, and half of them are paused for 3 s. Their traffic stays bounded. Within 20 s they are one
  tree with all its leaders again, a write reaches all within 1 s, and answers are exact.
agents: 300
topology: hierarchical
fanout: 0
timing: network
roundsMax: 160
network:
  latency: {kind: uniform, leastMillis: 0.1, mostMillis: 0.2}
machines: {agents: 300, cores: 2}
workload: {from: 135}
faults:
  - {kind: pause, from: 25, to: 40, share: 0.5}
operations:
  - {kind: count, at: 140, expect: {exact: true, withinMillis: 1000}}
expectations:
  heldWithinRounds: 5
  oneTreeWithinRounds: 100
  datagramsPerSecondMax: 75
