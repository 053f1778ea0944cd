# The top's leader crashes while it rebuilds its directory, of which others hold a replica.
agents: 34
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 23438
roundsMax: 320
settings: {groupMax: 6}
workload: {from: 180}
facts: {readings: 1}
operations:
  - {kind: members, at: [200, 208, 218, 224, 235, 239, 245, 254]}
  - {kind: count, at: [200, 207, 216, 224, 229, 233, 238, 240, 242, 243, 244, 246, 248, 251, 256]}
  - {kind: aggregate, at: [200, 211, 217, 225, 231, 241, 248]}
faults:
  - {kind: loss, from: 204, to: 207, share: 0.33}
  - {kind: crash, from: 203, to: 204, share: 0.2, of: leaders}
  - {kind: restart, at: 213, kept: true}
  - {kind: crash, at: 230, share: 0.2, of: leaders}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
