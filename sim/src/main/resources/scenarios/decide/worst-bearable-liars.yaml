# The maximum number of Byzantine voters, just under a third, all equivocating. The network is unstable for 10 s, during
# which all voters crash. Then the honest voters decide one block.
agents: 10
liars:
  - {kind: equivocate, count: 3}
network: {loss: 0.2, latency: 400ms, cut: {from: 1s, to: 5s}, timely: 10s}
crashes: 1
