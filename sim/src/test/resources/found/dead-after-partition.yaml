# A group that has found a member elsewhere still accepts its later death.
agents: 10
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 7000147
roundsMax: 1271
settings:
  groupMax: 16
network:
  regions:
    names:
      - a
      - b
      - c
    latency:
      kind: log-normal
      medianMillis: 0.5
      p99Millis: 2.0
workload:
  to: 20
faults:
  - kind: partition
    from: 82
    to: 264
    share: 1.0
    region: a
  - kind: crash
    from: 290
    to: 291
    share: 1.0
    region: b
  - kind: restart
    at: 366
    kept: true
  - kind: forget
    at: 520
expectations:
  heldByAllLive: false
  omittedRoundsMax: 25
  dataIsSafe: true
