# A unit's leader that no longer leads its group finds a successor.
agents: 27
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 2250
roundsMax: 1095
settings: {tombstoneMillis: 31000, groupMax: 16, pairKeys: true}
workload: {from: 185, to: 215, keys: 3, deletes: 0.3, merging: {perRound: 1, exact: false}}
faults:
  - {kind: lie, from: 245, to: 345, count: 1, behaviour: hiding}
  - {kind: loss, from: 174, to: 234, share: 1.0}
expectations: {heldByAllLive: false, healthyWithinRounds: 600}
