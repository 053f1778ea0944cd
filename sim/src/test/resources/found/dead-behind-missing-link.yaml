# A follower lists a live member of another group as dead, and has no link to it. Its leader has never listed that member.
agents: 294
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 7002075
roundsMax: 260
settings:
  tombstoneMillis: 31000
  groupMax: 128
  pairKeys: true
  eagerBytesMax: 32768
  storeByAgent:
    - 0
    - 0
network:
  regions:
    names:
      - a
      - b
      - c
    block: 98
    labelled: true
    latency:
      kind: constant
      millis: 40.0
  obstacles:
    nat: 0.6
    forwarded: 0.2
    symmetric: 0.3
    missingLinks: 0.05
    oneWayLinks: 0.05
facts:
  tags: 1
  tagValues: 3
  services: 4
  readings: 1
workload:
  perRound: 0
expectations:
  healthyWithinRounds: 250
