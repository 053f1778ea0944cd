summary: >
  Every agent votes in a census. The asker has a certificate within 10 s of the last ballot.
agents: 1000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 150
workload: {perRound: 0}
operations:
  - {kind: census, at: 0, expect: {exact: true, withinMillis: 10000, datagramsPerAgent: 2.5}}
