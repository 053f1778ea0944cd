# Agents restart at new addresses while all seeds are down, so one stays listed as dead.
agents: 7
bootstrap: resting
fanout: 0
timing: network
seed: 3201852
roundsMax: 1970
settings: {tombstoneMillis: 31000, entriesMax: 120}
network:
  regions:
    names: [a, b, c]
    block: 2
    labelled: true
    latency: {kind: constant, millis: 10.0}
workload: {from: 5, to: 155, keys: 100, deletes: 0.6}
program: {class: io.murmur.sim.program.RandomCalls, duration: 279000ms}
faults:
- {kind: partition, from: 139, to: 289, share: 1.0, oneWay: true, region: a}
- {kind: crash, from: 148, to: 149, share: 1.0}
- {kind: restart, at: 208, kept: true, count: 3, moved: true, staleSeeds: true}
- {kind: restart, at: 608, renewed: true}
- {kind: crash, from: 138, to: 139, share: 1.0, region: c}
- {kind: restart, at: 818, renewed: true, staleSeeds: true}
- {kind: forget, at: 1219}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
