# The ephemeral values of a dead owner stayed in every state until the horizon.
agents: 4
bootstrap: resting
timing: network
seed: 1
roundsMax: 1500
settings:
  tombstoneMillis: 31000
network:
  regions:
    names: [a, b]
    block: 2
    latency:
      kind: constant
      millis: 1.0
workload:
  from: 5
  to: 25
  keys: 20
  ephemeral: 1.0
faults:
  - kind: crash
    from: 40
    to: 41
    share: 1.0
    region: b
  - kind: loss
    from: 700
    to: 701
    share: 0.1
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  dataIsSafe: true
