# The swarm is partitioned for 20 s, long enough for each side to declare the other dead, and both sides keep writing.
# After the partition heals they reconnect, no agent stays dead, and all agents have all writes.
agents: 100
timing: network
roundsMax: 160
network:
  latency: {kind: log-normal, medianMillis: 2, p99Millis: 10}
workload: {from: 0, to: 90, perRound: 1}
faults:
  - {kind: partition, from: 5, to: 105, share: 0.4}
expectations:
  convergedWithinRounds: 15
  allKnownWithinRounds: 15
