# A restarted agent accounts for its former peers even if their group is found lost later.
agents: 12
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 602806
roundsMax: 1769
settings: {tombstoneMillis: 31000, groupMax: 8, pairKeys: true}
network: {duplication: 0.05}
machines: {agents: 10, cores: 1}
workload: {from: 159, to: 259, keys: 20, deletes: 0.3}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
  - {kind: members, at: [464, 743, 847, 935]}
  - {kind: members, at: 1619}
  - {kind: choose, at: [649, 684, 792, 979], count: 3}
  - {kind: choose, at: 1619, count: 3}
  - {kind: aggregate, at: [237, 303, 569, 1114], with: plain}
  - {kind: aggregate, at: 1619, with: plain}
  - {kind: lookup, at: [191, 229, 499, 769], service: service1}
  - {kind: lookup, at: 1619, service: service1}
faults:
  - {kind: partition, from: 216, to: 276, share: 0.5, oneWay: true}
  - {kind: partition, from: 189, to: 1019, share: 0.1}
  - {kind: crash, from: 219, to: 220, share: 0.5}
  - {kind: restart, at: 229, kept: true, staleSeeds: true}
  - {kind: crash, from: 228, to: 229, count: 1}
  - {kind: partition, from: 214, to: 1000000, share: 0.5}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
