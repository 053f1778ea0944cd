# A voter restarts from a backup that lacks its last votes and results.
questions:
  - {count: 10, every: 500ms, answerAfter: 1s}
faults:
  - {kind: restore, agents: v1, copy: 1s, from: 4s, to: 5s}
