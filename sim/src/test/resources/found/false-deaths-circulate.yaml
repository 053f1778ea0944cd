# After a power cut, false deaths of members that have moved do not circulate among followers.
agents: 358
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 5100463
roundsMax: 1071
settings:
  pairKeys: true
workload:
  to: 4
faults:
  - kind: crash
    from: 20
    to: 21
    share: 1.0
  - kind: restart
    at: 50
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 80
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 110
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 140
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 170
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 200
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 230
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 260
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 290
    kept: true
    count: 36
    moved: true
  - kind: restart
    at: 320
    kept: true
    count: 36
    moved: true
expectations:
  writesSurvive: true
  healthyWithinRounds: 600
  dataIsSafe: true
