# A flat agent's answer is partial while it awaits a member of its previous run.
agents: 5
bootstrap: resting
fanout: 0
seed: 3200802
roundsMax: 1723
workload:
  from: 140
  to: 213
  keys: 20
  deletes: 0.3
program:
  class: io.murmur.sim.program.RandomCalls
  duration: 229000ms
operations:
  - kind: members
    at:
      - 198
      - 247
      - 329
      - 452
  - kind: members
    at: 1573
    expect:
      exact: true
faults:
  - kind: partition
    from: 170
    to: 973
    share: 0.1
  - kind: crash
    from: 173
    to: 174
    share: 0.9
  - kind: restart
    at: 183
    kept: true
    staleSeeds: true
  - kind: sleep
    from: 123
    to: 153
    count: 1
expectations:
  heldByAllLive: false
  healthyWithinRounds: 600
  deletionsSurvive: true
  collectsWithinRounds: 600
  omittedRoundsMax: 25
  dataIsSafe: true
