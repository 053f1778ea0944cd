# A job from a group of jobs is cut off, and founds a tree of its own. Its writes still need a lasting agent's save.
agents: 3
bootstrap: resting
topology: hierarchical
fanout: 0
seed: 7000140
roundsMax: 1080
settings: {groupMax: 8}
workload: {from: 10, to: 329, keys: 20, deletes: 0.2, ending: 0.3, ttlMillis: 300000, pauseRounds: 9}
jobs: {perRound: 2.7, from: 10, to: 29, lifetimeRounds: 150, lifetimeRoundsMax: 300, killed: 1.0, apart: true}
faults:
  - {kind: partition, from: 36, to: 136, share: 0.1}
expectations: {heldByAllLive: false, dataIsSafe: true}
