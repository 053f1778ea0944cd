summary: >
  Just over a third of the agents do not vote in a census. It expires without a certificate, and the result has the
  numbers of the counted, needed and missing ballots.
agents: 1000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 250
workload: {perRound: 0}
operations:
  - {kind: census, at: 0, silent: 0.333334, openMillis: 10000, expect: {exact: true}}
