# Ten agents crash, and all others declare them dead within the suspicion timeout. They restart with only their
# incarnation and a few addresses, and recover all state.
agents: 100
timing: network
roundsMax: 100
network:
  latency: {kind: constant, millis: 2}
workload: {from: 0, to: 20, perRound: 2}
faults:
  - {kind: crash, at: 10, count: 10}
  - {kind: restart, at: 80}
expectations:
  noLiveDeclaredDead: true
  deadKnownWithinRounds: 57
  convergedWithinRounds: 3
  allKnownWithinRounds: 3
