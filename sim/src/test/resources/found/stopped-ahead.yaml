# An agent stops while the clocks are ahead, so its history ends after every watermark.
agents: 5
bootstrap: resting
fanout: 0
timing: network
seed: 3202915
roundsMax: 3088
settings:
  pairKeys: true
  entriesMax: 120
workload:
  from: 5
  to: 355
  keys: 112
  deletes: 0.6
operations:
  - kind: members
    at: 2938
    expect:
      exact: true
faults:
  - kind: lie
    from: 67
    to: 70
    count: 1
    behaviour: all
  - kind: clock
    from: 16
    to: 46
    share: 0.33
    seconds: 86400
  - kind: crash
    from: 36
    to: 37
    count: 1
  - kind: restart
    at: 1036
    kept: true
    moved: true
  - kind: disk
    from: 80
    to: 180
    count: 1
  - kind: partition
    from: 23
    to: 173
    share: 0.1
  - kind: forget
    at: 1437
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  dataIsSafe: true
