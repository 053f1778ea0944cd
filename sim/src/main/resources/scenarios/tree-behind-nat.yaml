# A third of the agents find themselves behind routers, and take relays. An update then reaches all agents, and the list
# of members is whole and exact.
agents: 1000
topology: hierarchical
fanout: 0
timing: lockstep
bootstrap: resting
roundsMax: 200
settings: {pairKeys: true}
network:
  obstacles: {nat: 0.333, symmetric: 0.3}
workload: {from: 120, perRound: 1}
operations:
  - {kind: members, at: 130, expect: {exact: true}}
expectations:
  heldWithinRounds: 10
