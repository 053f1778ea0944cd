# An agent that rejects an order still learns that a member has left.
agents: 29
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 3512
roundsMax: 1182
settings: {tombstoneMillis: 31000, groupMax: 16, pairKeys: true}
machines: {agents: 50, cores: 1}
operations:
  - {kind: members, at: 1032, expect: {exact: true}}
faults:
  - {kind: partition, from: 197, to: 347, share: 0.2, oneWay: true}
  - {kind: lie, from: 332, to: 432, count: 1, behaviour: usurping}
  - {kind: load, from: 191, to: 201}
expectations: {heldByAllLive: false, healthyWithinRounds: 600}
