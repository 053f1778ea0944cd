# A hundred agents start at once and know only three seeds; ten more join later. Every agent discovers all others.
agents: 100
places: 110
bootstrap: seeds
timing: network
roundsMax: 24
network:
  latency: {kind: log-normal, medianMillis: 1, p99Millis: 5}
workload: {from: 5, to: 5, perRound: 10}
faults:
  - {kind: join, from: 10, to: 15, perRound: 2}
expectations:
  noLiveDeclaredDead: true
  convergedWithinRounds: 3
  allKnownWithinRounds: 3
