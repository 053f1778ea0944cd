summary: >
  A third of the relays send altered copies of the requests and responses of gathers and lookups to other agents.
  Every answer is still exact.
agents: 500
topology: hierarchical
fanout: 0
timing: network
roundsMax: 60
settings: {pairKeys: true}
facts: {tags: 2, services: 20}
workload: {from: 0, perRound: 1}
faults:
  - {kind: lie, from: 0, share: 0.3333334, of: relays, behaviour: replaying}
operations:
  - {kind: lookup, at: 1, service: service5, watch: true, expect: {exact: true}}
  - {kind: members, at: 2, where: tag0=7, expect: {exact: true}}
  - {kind: lookup, at: 6, service: service6, expect: {exact: true}}
  - {kind: members, at: 8, where: tag0=3, expect: {exact: true}}
