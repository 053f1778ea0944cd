# A sum may count a crashed agent beside its replacement until the crash is detected.
agents: 6
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 890000
roundsMax: 600
settings: {tombstoneMillis: 31000, groupMax: 8}
workload: {to: 74}
facts: {tags: 1, services: 1, readings: 1}
operations:
  - {kind: members, at: [307, 358]}
  - {kind: members, at: 450}
  - {kind: members, at: [223, 260]}
  - {kind: members, at: 450}
  - {kind: aggregate, at: [258, 289], with: plain}
  - {kind: aggregate, at: 450, with: plain, expect: {exact: true}}
  - {kind: lookup, at: [213, 220], service: service0}
faults:
  - {kind: disk, from: 0, to: 0, count: 1}
  - {kind: crash, from: 0, to: 237, count: 1}
  - {kind: loss, from: 221, to: 236, share: 1.0}
  - {kind: restart, at: 239, renewed: true}
expectations: {heldByAllLive: false}
