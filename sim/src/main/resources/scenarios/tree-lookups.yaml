# The first lookup builds the service index, and the second finds it in place. Two agents then watch: one sees a new
# instance, and the other sees one instance go with its agent and one with its whole group. A crashed agent
# is usually gone within 5 s; the limit allows for one that no random probe hits for several seconds.
agents: 5000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 60
facts: {tags: 2, services: 1000}
workload: {perRound: 0}
faults:
  - {kind: crash, at: 4, of: watched_group}
  - {kind: crash, at: 4, of: watched}
operations:
  - {kind: lookup, at: 0, service: service5, expect: {exact: true, withinMillis: 500}}
  - {kind: lookup, at: 1, service: service6, expect: {exact: true, withinMillis: 500}}
  - kind: lookup
    at: 2
    service: service7
    watch: true
    expect: {exact: true, withinMillis: 500, goneWithinMillis: 8000, groupGoneWithinMillis: 10000}
  - {kind: lookup, at: 2, service: canary, watch: true, expect: {exact: true, withinMillis: 500}}
  - {kind: register, at: 3, service: canary, expect: {withinMillis: 3000}}
