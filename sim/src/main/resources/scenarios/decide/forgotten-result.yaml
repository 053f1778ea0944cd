# An author leaves permanently, and its result is pruned. All voters restart, and none reopens the question.
blocksKept: 8
resultsKept: 56
questions:
  - {by: o0, until: 10s}
  - {at: 3s, count: 100, answers: none, until: 1ms}
faults:
  - {kind: crash, agents: o0, from: 2s}
  - {kind: crash, agents: voters, from: 15s, to: 16s}
