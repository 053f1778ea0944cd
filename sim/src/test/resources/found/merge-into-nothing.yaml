# Agents that are ordered into a group that does not exist found one.
agents: 4
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 1955
roundsMax: 1183
settings: {groupMax: 8, pairKeys: true}
network: {regions: {names: [a, b, c], labelled: true, latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}}}
workload: {from: 202, to: 207, merging: {perRound: 1, exact: false}}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
faults:
  - {kind: loss, from: 185, to: 335, share: 1.0}
  - {kind: leave, at: 242, count: 1}
  - {kind: loss, from: 208, to: 218, share: 0.5}
  - {kind: lie, from: 333, to: 433, count: 1, behaviour: usurping}
expectations: {heldByAllLive: false, healthyWithinRounds: 600}
