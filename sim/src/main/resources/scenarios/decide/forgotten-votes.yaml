# Honest voters lose their signed messages in a crash, and then equivocate.
agents: 10
liars:
  - {kind: equivocate, count: 3}
network: {loss: 0.4, latency: 600ms, timely: 5s}
crashes: 1
breaks: [forgets-votes]
