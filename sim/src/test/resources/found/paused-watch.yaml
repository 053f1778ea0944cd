# A watch has no answer while its agent is paused, and a true one once it resumes.
agents: 9
places: 11
bootstrap: seeds
topology: hierarchical
fanout: 0
seed: 7000066
roundsMax: 1268
settings:
  groupMax: 8
workload:
  to: 8
facts:
  services: 4
  readings: 1
operations:
  - kind: lookup
    at: 148
    service: service0
    watch: true
  - kind: register
    at: 1118
    service: service0
  - kind: members
    at:
      - 294
      - 348
      - 387
      - 422
  - kind: members
    at: 1118
  - kind: choose
    at:
      - 236
      - 420
      - 513
      - 557
  - kind: choose
    at: 1118
  - kind: aggregate
    at:
      - 175
      - 297
      - 345
      - 427
    with: plain
  - kind: aggregate
    at: 1118
    with: plain
  - kind: lookup
    at:
      - 185
      - 255
      - 342
      - 455
    service: service0
  - kind: lookup
    at: 1118
    service: service1
  - kind: rollup
    at: 162
    by: group
    every: 10
faults:
  - kind: join
    from: 167
    to: 169
  - kind: pause
    from: 168
    to: 518
    count: 1
expectations:
  heldByAllLive: false
  dataIsSafe: true
