# Every agent reports a number, and some change theirs. A random agent defines a published aggregate, and all agents hold
# the exact result within 20 s. Another gathers it with a proof. The limits also hold for a million agents.
agents: 3000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 101
facts: {readings: 1}
workload: {perRound: 0}
operations:
  - {kind: report, at: 0, share: 0.001}
  - {kind: publish, at: 0, with: histogram, expect: {exact: true, withinMillis: 20000}}
  - {kind: aggregate, at: 10, with: "top:10", proof: true, expect: {exact: true, withinMillis: 2000}}
