# A restarted flat agent awaits its former peers until it has inherited the dead, which a match of rosters does not show.
agents: 105
bootstrap: resting
fanout: 0
seed: 7000537
roundsMax: 900
settings: {pairKeys: true}
workload: {from: 200, to: 300, keys: 100}
faults:
  - {kind: leave, at: 180, count: 17, kept: true}
  - {kind: crash, from: 34, to: 35, count: 34}
  - {kind: restart, at: 687, kept: true, count: 1, moved: true}
  - {kind: restart, at: 692, kept: true, staleSeeds: true}
  - {kind: partition, from: 49, to: 1000000, share: 0.5}
expectations: {heldByAllLive: false, omittedRoundsMax: 25, dataIsSafe: true}
