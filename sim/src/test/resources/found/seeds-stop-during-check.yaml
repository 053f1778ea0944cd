# An agent whose seeds stop during its address check joins through its relay.
agents: 4
places: 5
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 801190
roundsMax: 2561
settings:
  tombstoneMillis: 31000
  groupMax: 128
  pairKeys: true
  forgetMillis: 80000
network:
  obstacles:
    nat: 1.0
    forwarded: 0.2
    symmetric: 0.3
    missingLinks: 0.05
    oneWayLinks: 0.05
workload:
  from: 150
  to: 155
  keys: 100
  deletes: 0.3
  merging:
    perRound: 1
    exact: false
facts:
  tags: 1
  tagValues: 3
  services: 4
  readings: 1
faults:
  - kind: clock
    from: 151
    to: 181
    share: 0.1
    seconds: 3
  - kind: leave
    at: 169
    count: 3
    kept: true
  - kind: restart
    at: 879
    kept: true
    backupAge: 20
  - kind: join
    from: 163
    to: 164
  - kind: restart
    at: 910
    kept: true
    moved: true
expectations:
  heldByAllLive: false
  healthyWithinRounds: 1500
  collectsWithinRounds: 1500
  omittedRoundsMax: 25
