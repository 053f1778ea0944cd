# Violates: a leaving agent hands over
# docs/operate/guarantees.md: A leaving agent neither confirms nor hands over entries that still reach it
agents: 6
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 29011085
roundsMax: 1090
settings:
  tombstoneMillis: 31000
  pairKeys: true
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
machines:
  agents: 1
workload:
  to: 261
faults:
  - kind: load
    from: 0
    to: 0
    region: a
  - kind: load
    from: 0
    to: 270
    share: 0.995
    region: b
  - kind: pause
    from: 0
    to: 0
    count: 1
  - kind: crash
    from: 0
    to: 23
    count: 1
  - kind: restart
    at: 0
  - kind: pause
    from: 164
    to: 194
    count: 2
  - kind: crash
    from: 0
    to: 187
    count: 1
  - kind: restart
    at: 0
  - kind: partition
    from: 20
    to: 189
    share: 1.0
    region: a
  - kind: pause
    from: 157
    to: 217
    count: 1
  - kind: leave
    at: 79
    count: 1
    kept: true
  - kind: leave
    at: 198
    count: 1
    inTurn: true
    kept: true
  - kind: restart
    at: 268
    kept: true
  - kind: forget
    at: 339
expectations:
  heldByAllLive: false
  dataIsSafe: true
