# Three of four voters are replaced. They continue from a backup, reject a question that the new voters accept, and
# rejoin with a longer chain.
observers: 3
questions:
  - {answerAfter: 8s}
  - {by: v1, at: 6s, count: 10, answers: none, until: 1ms}
faults:
  - {kind: replace, at: 2s, agents: [v0, observers]}
  - {kind: fork, agents: [v1, v2, v3], copy: 1s, from: 4s, to: 15s}
