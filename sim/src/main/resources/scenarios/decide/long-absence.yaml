# A voter misses more blocks than agents retain. Then another fails, and an older question needs the first one's vote.
blocksKept: 8
questions:
  - {answerAfter: 30s}
  - {at: 2s, count: 30, every: 500ms, answers: none, until: 1ms}
faults:
  - {kind: crash, agents: v3, from: 1s, to: 20s}
  - {kind: crash, agents: v2, from: 25s}
