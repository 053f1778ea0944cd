summary: >
  A third of the agents hide the question of a census, and withhold, forge or relay its ballots. The certificate needs
  every honest ballot, and the asker has it within 5 minutes.
agents: 1000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 1500
workload: {perRound: 0}
faults:
  - {kind: lie, from: 0, share: 0.3333334, behaviour: rigging}
operations:
  - {kind: census, at: 1, openMillis: 280000, expect: {exact: true, withinMillis: 280000}}
