summary: >
  As tree-census-rigged, with less traffic besides the census, so that a million agents can be simulated. Probes,
  reports and heartbeats are 20 times less frequent. The liars withhold the question, but do not go on to provoke repairs
  with an old root. The certificate needs every honest ballot, and the asker has it within 5 minutes.
agents: 1000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 1500
settings: {slowdown: 20}
workload: {perRound: 0}
faults:
  - {kind: lie, from: 0, share: 0.3333334, behaviour: rigging_quietly}
operations:
  - {kind: census, at: 1, openMillis: 280000, expect: {exact: true, withinMillis: 280000}}
