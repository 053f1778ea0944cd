# An author leaves for good. After more results than agents remember all restart, and none opens its question again.
blocksKept: 8
resultsKept: 56
questions:
  - {by: o0, until: 10s}
  - {at: 3s, count: 100, answers: none, until: 1ms}
faults:
  - {kind: crash, agents: o0, from: 2s}
  - {kind: crash, agents: voters, from: 15s, to: 16s}
