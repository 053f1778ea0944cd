# One clock ahead and one behind do not move the correct one.
agents: 3
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 745
roundsMax: 1267
workload: {to: 152}
faults:
  - {kind: clock, from: 167, to: 517, share: 0.33, seconds: 3600}
  - {kind: clock, from: 155, to: 505, share: 0.33, seconds: 3600}
