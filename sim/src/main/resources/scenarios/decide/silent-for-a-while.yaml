# More than a third of the voters are silent for 20 s, which blocks a decision. Then they follow the protocol, and all
# decide.
agents: 10
liars:
  - {kind: silent, count: 4, to: 20s}
network: {timely: 0s}
