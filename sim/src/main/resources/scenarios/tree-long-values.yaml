# Entries larger than a datagram are sent in parts. Ten of them exhaust the lowest bandwidth in a group of 40, but its
# members still acknowledge each other's probes.
agents: 40
topology: hierarchical
timing: network
roundsMax: 120
settings: {bandwidth: 262144}
workload: {from: 50, to: 60, perRound: 1, valueBytes: 10000}
expectations:
  heldWithinRounds: 40
  noLiveDeclaredDead: true
