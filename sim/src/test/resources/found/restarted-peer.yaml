# A restarted peer that knows no unit does not shorten an agent's chain.
agents: 25
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 248
roundsMax: 1060
settings: {groupMax: 8}
network: {regions: {names: [a, b, c], block: 8, latency: {kind: constant, millis: 1.0}}}
workload: {from: 156, to: 256, keys: 20, deletes: 0.3, ending: 0.5, ttlMillis: 2000}
operations:
  - {kind: members, at: [169, 237, 301, 337]}
  - {kind: members, at: 910, expect: {exact: true}}
faults:
  - {kind: pause, from: 167, to: 227, count: 12}
  - {kind: pause, from: 160, to: 310, count: 8}
  - {kind: crash, from: 162, to: 163, share: 1.0, region: c}
  - {kind: restart, at: 172, kept: true, count: 1}
  - {kind: restart, at: 222, kept: true}
expectations: {heldByAllLive: false, healthyWithinRounds: 600}
