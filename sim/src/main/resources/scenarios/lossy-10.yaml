# 10 % of all datagrams are lost throughout. An update still reaches 1,000 agents, a few rounds later.
agents: 1000
timing: lockstep
roundsMax: 15
network:
  loss: 0.1
expectations:
  convergedWithinRounds: 10
