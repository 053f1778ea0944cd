# A restarted node that knows only the lower units does not answer for the swarm.
agents: 41
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 3124
roundsMax: 318
settings: {groupMax: 5}
workload: {from: 180}
facts: {readings: 1}
operations:
  - {kind: members, at: [200, 210, 218, 228, 237, 247, 258, 263, 268, 273]}
  - {kind: count, at: [200, 206, 213, 218, 224, 232, 242, 251, 258, 263, 270]}
  - {kind: aggregate, at: [200, 210, 220, 225, 233, 244, 251, 258, 267, 275]}
faults:
  - {kind: crash, from: 258, to: 259, share: 0.2, of: leaders}
  - {kind: crash, from: 225, to: 226, share: 0.33}
  - {kind: restart, at: 235, kept: true}
expectations: {heldByAllLive: false, omittedRoundsMax: 25}
