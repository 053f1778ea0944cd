# Honest voters lose their locks in a crash, and then vote for another block.
agents: 10
liars:
  - {kind: equivocate, count: 3}
network: {loss: 0.2, latency: 400ms}
crashes: 1
breaks: [forgets-lock]
