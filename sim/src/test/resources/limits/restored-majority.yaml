# Violates: at most one leader
# docs/operate/guarantees.md: it may elect a second leader in the same group
agents: 10
places: 40
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 3201947
roundsMax: 800
settings: {groupMax: 128, pairKeys: true}
network:
  regions:
    names: [a, b, c]
    labelled: true
    latency: {kind: constant, millis: 10.0}
workload: {from: 79, to: 109}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
faults:
- {kind: join, from: 195, to: 196, perRound: 10}
- {kind: crash, from: 199, to: 200, share: 1.0, region: b}
- {kind: restart, at: 299, kept: true, staleSeeds: true}
- {kind: join, from: 124, to: 125, perRound: 10}
- {kind: crash, from: 129, to: 130, share: 1.0}
- {kind: restart, at: 189, kept: true, count: 3, moved: true}
- {kind: restart, at: 229, kept: true, count: 3, moved: true, staleSeeds: true}
- {kind: restart, at: 269, kept: true, backupAge: 268}
- {kind: crash, from: 115, to: 116, share: 1.0, region: b}
- {kind: restart, at: 775, kept: true, moved: true}
- {kind: join, from: 116, to: 117, perRound: 10}
- {kind: crash, from: 119, to: 120, share: 1.0, region: b}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
