# Two agents that missed more blocks than agents retain become voters while an old question is open.
observers: 2
blocksKept: 8
questions:
  - {answerAfter: 30s}
  - {at: 2s, count: 30, every: 500ms, answers: none, until: 1ms}
faults:
  - {kind: crash, agents: observers, to: 20s}
  - {kind: replace, at: 25s, agents: [v0, v1, o0, o1]}
