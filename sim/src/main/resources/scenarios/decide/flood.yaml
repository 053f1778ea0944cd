# Four agents without a vote exhaust their quota. The voters can still ask, and every question gets a result.
observers: 4
questions:
  - {by: observers, count: 300, every: 10ms, answers: none, until: 20s}
  - {by: voters, at: 5s}
