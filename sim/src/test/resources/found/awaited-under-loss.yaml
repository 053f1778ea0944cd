# Under heavy loss, a restarted agent has its peers' entries before it has their members.
agents: 7
bootstrap: resting
fanout: 0
timing: network
seed: 1400445
roundsMax: 1336
settings: {tombstoneMillis: 31000, pairKeys: true}
network: {regions: {names: [a, b, c], block: 2, latency: {kind: constant, millis: 1.0}}}
workload: {from: 45, to: 75, keys: 3, deletes: 0.3}
faults:
  - {kind: loss, from: 35, to: 185, share: 0.5}
  - {kind: crash, from: 93, to: 94, share: 1.0, region: c}
  - {kind: restart, at: 123, count: 1, renewed: true}
  - {kind: restart, at: 128, kept: true}
  - {kind: forget, at: 585}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, deletionsSurvive: true, collectsWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
