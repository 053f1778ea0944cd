# Agents match only each other just after a deletion, pause, and return when only that tombstone is collected.
agents: 9
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 3202821
roundsMax: 1748
settings:
  tombstoneMillis: 31000
  groupMax: 16
  pairKeys: true
  entriesMax: 120
machines:
  agents: 10
workload:
  from: 145
  to: 295
  keys: 100
  deletes: 0.6
operations:
  - kind: members
    at:
      - 349
      - 635
      - 867
      - 964
  - kind: members
    at: 1598
    expect:
      exact: true
faults:
  - kind: pause
    from: 214
    to: 564
    count: 4
  - kind: partition
    from: 168
    to: 998
    share: 0.33
  - kind: crash
    from: 198
    to: 199
    share: 0.5
  - kind: restart
    at: 208
    kept: true
  - kind: partition
    from: 188
    to: 248
    share: 0.5
    oneWay: true
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
