# What an idle agent costs when every agent has two tags and one of 1,000 services. Compare two sizes with --agents:
# the median agent's entries, heap and traffic do not grow with the swarm.
agents: 2000
topology: hierarchical
fanout: 0
roundsMax: 15
facts: {tags: 2, services: 1000}
workload: {perRound: 0}
operations:
  - {kind: measure, at: 0, rounds: 10}
