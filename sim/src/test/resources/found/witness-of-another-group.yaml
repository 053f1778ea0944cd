# A witness from another group does not vouch for the members of a group that was down.
agents: 12
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 44313
roundsMax: 2108
settings: {groupMax: 8, pairKeys: true}
network: {regions: {names: [a, b, c], latency: {kind: constant, millis: 1.0}}}
machines: {agents: 50}
workload: {from: 164, to: 264}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
  - {kind: members, at: [318, 509, 1367, 1432]}
  - {kind: members, at: 1958, expect: {exact: true}}
  - {kind: choose, at: [735, 1184, 1224, 1443], count: 3}
  - {kind: choose, at: 1958, count: 3, expect: {exact: true}}
  - {kind: aggregate, at: [184, 221, 525, 918], with: plain}
  - {kind: aggregate, at: 1958, with: plain, expect: {exact: true}}
  - {kind: lookup, at: [193, 550, 831, 890], service: service1}
  - {kind: lookup, at: 1958, service: service1, expect: {exact: true}}
  - {kind: census, at: 1958, openMillis: 10000, expect: {exact: true}}
faults:
  - {kind: leave, at: 165, count: 11, kept: true}
  - {kind: restart, at: 255, kept: true, staleSeeds: true}
  - {kind: partition, from: 154, to: 957, share: 1.0, region: a}
  - {kind: partition, from: 165, to: 168, share: 1.0, region: c}
  - {kind: crash, from: 160, to: 161, of: group}
  - {kind: restart, at: 260, kept: true, count: 1}
  - {kind: restart, at: 310, kept: true, staleSeeds: true}
  - {kind: sleep, from: 164, to: 174, count: 2}
  - {kind: forget, at: 1357}
expectations: {heldByAllLive: false, writesSurvive: true, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25}
