# An agent that restarts without its group and its seeds joins a tree that finds it.
agents: 17
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 41378
roundsMax: 2121
settings: {groupMax: 8}
network: {regions: {names: [a, b, c], block: 5, latency: {kind: constant, millis: 40.0}}}
workload: {from: 154, to: 254}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
  - {kind: lookup, at: 148, service: service0, watch: true}
  - {kind: register, at: 1971, service: service0}
  - {kind: members, at: [176, 612, 725, 1298]}
  - {kind: members, at: 1971, expect: {exact: true}}
  - {kind: choose, at: [177, 1009, 1174, 1195], count: 3}
  - {kind: choose, at: 1971, count: 3, expect: {exact: true}}
  - {kind: aggregate, at: [301, 947, 1127, 1381], with: plain}
  - {kind: aggregate, at: 1971, with: plain, expect: {exact: true}}
  - {kind: lookup, at: [240, 574, 719, 1323], service: service1}
  - {kind: lookup, at: 1971, service: service1, expect: {exact: true}}
faults:
  - {kind: crash, from: 159, to: 160, share: 1.0}
  - {kind: restart, at: 169, kept: true, count: 5}
  - {kind: restart, at: 569, kept: true, count: 5, backupAge: 100, staleSeeds: true}
  - {kind: restart, at: 969, kept: true}
  - {kind: forget, at: 1370}
expectations: {heldByAllLive: false, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25}
