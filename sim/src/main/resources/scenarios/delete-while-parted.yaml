# A few agents are partitioned for longer than tombstones are retained, while both sides delete keys. After the
# partition heals, no tombstone is collected before all agents have it. No deleted key reappears, then or in the next
# minute.
agents: 40
timing: lockstep
roundsMax: 1200
settings:
  tombstoneMillis: 31000
workload: {from: 0, to: 60, perRound: 2, keys: 40, deletes: 0.5}
faults:
  - {kind: partition, from: 30, to: 400, share: 0.06}
expectations:
  keysGoneWithinRounds: 400
  keysStayGoneForRounds: 300
