# A job joins a group of jobs, and writes before it has learned of the other groups.
agents: 6
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 7001333
roundsMax: 887
settings: {groupMax: 8, pairKeys: true}
workload: {from: 10, to: 39, keys: 20, deletes: 0.2, pauseRounds: 9}
jobs: {perRound: 1.2, from: 10, to: 29, lifetimeRounds: 10, lifetimeRoundsMax: 10, killed: 0.5, apart: true, bandwidth: 125000}
operations:
  - {kind: members, at: [15, 40, 65, 90, 115]}
  - {kind: members, at: 737, expect: {exact: true}}
  - {kind: lookup, at: [15, 40, 65, 90, 115], service: job}
faults:
  - {kind: loss, from: 37, to: 137, share: 0.5}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
