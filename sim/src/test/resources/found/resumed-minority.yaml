# Agents that resume a group without its leader do not call their answers whole.
agents: 11
bootstrap: resting
topology: hierarchical
fanout: 0
timing: network
seed: 41334
roundsMax: 1580
settings: {groupMax: 128}
network: {regions: {names: [a, b, c], block: 3, latency: {kind: constant, millis: 40.0}}}
machines: {agents: 10, cores: 1}
workload: {from: 91, to: 191, merging: {perRound: 1}}
facts: {tags: 1, tagValues: 3, services: 4, readings: 1}
operations:
  - {kind: members, at: [123, 441, 650, 908]}
  - {kind: members, at: 1430, expect: {exact: true}}
  - {kind: choose, at: [121, 531, 571, 867], count: 3}
  - {kind: choose, at: 1430, count: 3, expect: {exact: true}}
  - {kind: aggregate, at: [442, 532, 698, 809], with: plain}
  - {kind: aggregate, at: 1430, with: plain, expect: {exact: true}}
  - {kind: lookup, at: [174, 210, 300, 841], service: service1}
  - {kind: lookup, at: 1430, service: service1, expect: {exact: true}}
  - {kind: rollup, at: 1430, by: group, every: 10, rounds: 20, expect: {exact: true}}
faults:
  - {kind: clock, from: 58, to: 68, share: 0.33, seconds: 300}
  - {kind: crash, from: 19, to: 20, share: 1.0}
  - {kind: restart, at: 29, kept: true, count: 3, staleSeeds: true}
  - {kind: restart, at: 429, kept: true, count: 3, staleSeeds: true}
  - {kind: restart, at: 829, kept: true}
expectations: {heldByAllLive: false, writesSurvive: true, healthyWithinRounds: 600, collectsWithinRounds: 600, omittedRoundsMax: 25}
