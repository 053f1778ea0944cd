# A key may be missing while its version is repaired.
agents: 5
bootstrap: resting
fanout: 0
timing: network
seed: 500562
roundsMax: 865
settings:
  tombstoneMillis: 31000
  forgetMillis: 80000
network:
  regions:
    names:
      - a
      - b
      - c
    latency:
      kind: constant
      millis: 1.0
workload:
  from: 15
  to: 115
  keys: 20
  deletes: 0.3
  ending: 0.5
  ttlMillis: 2000
faults:
  - kind: clock
    from: 11
    to: 14
    share: 1.0
    seconds: 20
    together: true
  - kind: disk
    from: 27
    to: 87
    count: 1
  - kind: clock
    from: 22
    to: 52
    share: 1.0
    seconds: 20
    together: true
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
