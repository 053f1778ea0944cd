# Stale agents hold newer values below the watermark, which full agents refuse. That must not stop those from collecting.
agents: 6
places: 7
bootstrap: seeds
fanout: 0
seed: 9100061
roundsMax: 2395
settings:
  memoryByAgent: [22400, 22400, 22400, 22400, 22400, 22400, 22400]
network:
  regions:
    names: [a0, a1, a2, a3, a4, a5, a6]
    latency:
      kind: log-normal
      medianMillis: 0.5
      p99Millis: 2.0
workload:
  from: 30
  to: 609
  keys: 20
  deletes: 0.5
  lasting: 19
  churn: 0.75
  deletesFrom: 90
  burstRounds: 60
  pauseRounds: 200
faults:
  - kind: crash
    from: 25
    to: 26
    share: 1.0
    region: a5
  - kind: skip
    at: 345
    seconds: 3456000
  - kind: partition
    from: 95
    to: 745
    share: 1.0
    region: a3
  - kind: partition
    from: 234
    to: 734
    share: 1.0
    oneWay: true
    region: a4
  - kind: join
    from: 549
    to: 550
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
