# An agent whose clock is corrected may drop its watermark, and adopt a lower one at once.
agents: 7
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 8000020
roundsMax: 2596
settings:
  groupMax: 8
  pairKeys: true
  entriesMax: 120
network:
  obstacles:
    nat: 1.0
    forwarded: 0.2
    symmetric: 0.3
    missingLinks: 0.05
    oneWayLinks: 0.05
machines:
  agents: 10
  cores: 1
workload:
  from: 145
  to: 495
  keys: 112
  deletes: 0.6
operations:
  - kind: members
    at: 2446
    expect:
      exact: true
faults:
  - kind: leave
    at: 166
    count: 2
    kept: true
  - kind: lie
    from: 166
    to: 266
    count: 1
    behaviour: replaying
  - kind: clock
    from: 164
    to: 514
    share: 1.0
    seconds: 300
    together: true
  - kind: restart
    at: 544
    kept: true
  - kind: forget
    at: 945
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
