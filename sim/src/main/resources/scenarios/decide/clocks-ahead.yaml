# All clocks are an hour ahead during one decision. Later decisions do not wait for that hour.
questions:
  - {answerAfter: 30s}
  - {at: 60s}
faults:
  - {kind: clock, agents: all, ahead: 1h, from: 1s, to: 35s}
