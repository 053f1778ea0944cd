# Violates: at most one leader
# docs/operate/guarantees.md: it may elect a second leader in the same group
agents: 3
places: 7
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
roundsMax: 300
network:
  regions: {names: [a, b, c, d, e, f, g]}
faults:
- {kind: join, from: 20, to: 21, perRound: 4}
- {kind: crash, from: 100, to: 101, share: 1.0, region: [a, b, c]}
- {kind: partition, from: 99, to: 250, share: 1.0, region: [a, b, c]}
- {kind: restart, at: 150, kept: true, backupAge: 140}
expectations: {heldByAllLive: false}
