# All voters are killed while questions are open and partly answered. Each question gets one result.
questions:
  - {by: all, count: 4, every: 500ms, answerAfter: 1s}
  - {by: o0, answers: split, until: 5s}
faults:
  - {kind: loss, to: 4s, share: 0.2, latency: 200ms}
  - {kind: crash, agents: voters, from: 2s, to: 6s}
