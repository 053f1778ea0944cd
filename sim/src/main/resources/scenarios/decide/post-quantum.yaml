# Every agent of a tree collects countersignatures under loss. One voter is silent and one forges, so all others are needed.
agents: 7
observers: 13
groupMax: 8
questions:
  - {count: 2}
faults:
  - {kind: loss, share: 0.1, latency: 20ms}
countersign: {silent: v1, forge: v4}
