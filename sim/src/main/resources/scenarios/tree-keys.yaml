# A change of swarm keys, as an operator sees it in tallies. All agents install key 2 and then make it the primary one,
# while three of them crash. Each tally is exact before the next step.
agents: 300
topology: hierarchical
fanout: 0
roundsMax: 80
facts: {keys: true}
workload: {perRound: 0}
faults:
  - {kind: crash, at: 2, count: 3}
operations:
  - {kind: keys, at: 1, holds: [1, 2]}
  - {kind: keys, at: 31, holds: [2, 1]}
  - {kind: tally, at: [0, 30, 50], expect: {exact: true}}
