# Agents that restart while all seeds are down agree once a seed runs.
agents: 10
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 1200001
roundsMax: 2987
settings: {tombstoneMillis: 31000, groupMax: 8}
network:
  regions:
    names: [a, b, c]
    labelled: true
    latency: {kind: constant, millis: 10.0}
machines: {agents: 50}
workload: {from: 145, to: 197, keys: 100, deletes: 0.3}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
faults:
- {kind: loss, from: 167, to: 227, share: 1.0}
- {kind: crash, from: 225, to: 226, share: 1.0}
- {kind: restart, at: 235, kept: true, count: 2, moved: true, staleSeeds: true}
- {kind: restart, at: 635, kept: true, count: 2, moved: true, staleSeeds: true}
- {kind: restart, at: 1035, kept: true, count: 2}
- {kind: restart, at: 1435, kept: true, count: 2, staleSeeds: true}
- {kind: restart, at: 1835, renewed: true, staleSeeds: true}
- {kind: partition, from: 154, to: 957, share: 0.33}
- {kind: crash, from: 157, to: 158, share: 0.9}
- {kind: restart, at: 167, kept: true}
- {kind: sleep, from: 179, to: 239, count: 5}
- {kind: forget, at: 2236}
expectations: {dataIsSafe: true, heldByAllLive: false, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25}
