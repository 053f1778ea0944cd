# A lost group stays lost while a member is cut off, even if the others are replaced.
agents: 10
places: 11
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 811027
roundsMax: 1065
settings: {tombstoneMillis: 31000, groupMax: 8, pairKeys: true, entriesMax: 120}
network:
  regions:
    names: [a, b, c]
    labelled: true
    latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2.0}
  obstacles: {nat: 1.0, forwarded: 0.2, symmetric: 0.3}
workload: {from: 151, to: 301, keys: 100, deletes: 0.6}
operations:
- kind: members
  at: [165, 209, 274, 397]
- {kind: members, at: 915}
faults:
- {kind: join, from: 163, to: 164}
- {kind: leave, at: 150, count: 2, inTurn: true, kept: true}
- {kind: leave, at: 190, count: 2, inTurn: true, kept: true}
- {kind: restart, at: 180, renewed: true, staleSeeds: true}
- {kind: restart, at: 220, renewed: true, staleSeeds: true}
- {kind: leave, at: 153, count: 1, kept: true}
- {kind: restart, at: 283, kept: true, staleSeeds: true}
- {kind: sleep, from: 154, to: 157, count: 1}
- {kind: partition, from: 157, to: 257, share: 0.5}
- {kind: restart, at: 314, kept: true, backupAge: 313}
- {kind: partition, from: 156, to: 1000000, share: 0.5}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
