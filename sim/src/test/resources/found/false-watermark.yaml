# Agents agree after a false watermark has reached some of them.
agents: 6
places: 9
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 900031
roundsMax: 1970
settings: {tombstoneMillis: 31000, groupMax: 8, pairKeys: true}
workload:
  from: 227
  to: 232
  keys: 3
  deletes: 0.3
  merging: {perRound: 1, exact: false}
faults:
- {kind: lie, from: 212, to: 312, count: 1, behaviour: colluding}
- {kind: partition, from: 170, to: 320, share: 0.2}
- {kind: join, from: 201, to: 202, perRound: 3}
expectations: {dataIsSafe: true, heldByAllLive: false, healthyWithinRounds: 1500}
