# Agents that know a member at each other's addresses stop notifying each other.
agents: 7
bootstrap: resting
fanout: 0
timing: network
seed: 836
roundsMax: 1720
settings: {pairKeys: true}
network: {duplication: 0.05, regions: {names: [a, b, c], block: 2, latency: {kind: constant, millis: 40.0}}}
workload: {from: 17, to: 47}
faults:
  - {kind: crash, from: 12, to: 13, share: 1.0, region: b}
  - {kind: restart, at: 15, kept: true}
  - {kind: lie, from: 14, to: 44, count: 1, behaviour: accusing}
  - {kind: disk, from: 10, to: 40, count: 2}
  - {kind: lie, from: 10, to: 70, count: 1, behaviour: inventing}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500}
