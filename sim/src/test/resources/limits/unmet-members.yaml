# Violates: no partial answer is called whole
# docs/operate/guarantees.md: An answer is guaranteed to cover only the members that its agents have met
agents: 4
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 5100058
roundsMax: 1501
settings:
  groupMax: 8
  pairKeys: true
  entriesMax: 120
network:
  latency:
    kind: uniform
    leastMillis: 1.0
    mostMillis: 3.0
  regions:
    names:
      - a
      - b
      - c
    labelled: true
    latency:
      kind: constant
      millis: 40.0
machines:
  agents: 1
workload:
  from: 145
  to: 495
  keys: 112
  deletes: 0.6
operations:
  - kind: members
    at:
      - 269
      - 278
      - 309
      - 509
  - kind: members
    at: 1351
    expect:
      exact: true
  - kind: rollup
    at: 1351
    by: group
    every: 10
    rounds: 20
    expect:
      exact: true
faults:
  - kind: slow
    from: 150
    to: 350
    share: 1.0
    oneRoundIn: 4
    region: a
  - kind: load
    from: 150
    to: 350
    share: 0.99
    region: b
  - kind: pause
    from: 192
    to: 242
    count: 1
  - kind: crash
    from: 215
    to: 216
    count: 1
  - kind: restart
    at: 218
    renewed: true
    moved: true
  - kind: pause
    from: 205
    to: 220
    count: 1
  - kind: crash
    from: 211
    to: 212
    count: 1
  - kind: restart
    at: 221
  - kind: pause
    from: 152
    to: 182
    count: 2
  - kind: crash
    from: 166
    to: 167
    count: 1
  - kind: restart
    at: 196
    kept: true
    moved: true
  - kind: forget
    at: 750
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
