# Some of ten agents are partitioned for longer than tombstones are retained, while both sides write and delete keys.
# Meanwhile most agents are replaced by new ones that have never seen the other side. After the partition heals, all
# writes survive and all tombstones are collected.
agents: 10
places: 22
timing: lockstep
roundsMax: 1400
settings:
  tombstoneMillis: 31000
workload: {from: 0, to: 300, perRound: 1, keys: 300, deletes: 0.3}
faults:
  - {kind: partition, from: 20, to: 420, share: 0.25}
  - {kind: join, from: 60, to: 61, perRound: 4}
  - {kind: leave, at: 90, share: 0.5}
  - {kind: join, from: 130, to: 131, perRound: 4}
  - {kind: leave, at: 160, share: 0.5}
  - {kind: join, from: 200, to: 201, perRound: 4}
  - {kind: leave, at: 230, share: 0.4}
expectations:
  allKnownWithinRounds: 300
