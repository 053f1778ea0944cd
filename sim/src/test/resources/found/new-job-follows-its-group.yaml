# A job joins a group of jobs with wrong clocks, and hears them before it has learned of the other groups.
agents: 4
bootstrap: resting
topology: hierarchical
fanout: 0
seed: 7003027
roundsMax: 880
settings: {groupMax: 8, pairKeys: true}
workload: {from: 10, to: 129, keys: 20, deletes: 0.2, pauseRounds: 9}
jobs: {perRound: 1.5, from: 10, to: 29, lifetimeRounds: 50, lifetimeRoundsMax: 100, apart: true, clockSeconds: 600}
operations:
  - {kind: members, at: [15, 40, 65, 90, 115, 140, 165, 190, 215]}
  - {kind: members, at: 730, expect: {exact: true}}
  - {kind: lookup, at: [15, 40, 65, 90, 115, 140, 165, 190, 215], service: job}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
