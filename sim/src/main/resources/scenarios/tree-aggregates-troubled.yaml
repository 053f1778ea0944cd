# Aggregates with 2 % packet loss, while group leaders crash and agents change their numbers. No total that
# is called whole lacks a live agent, and the published results are exact again within 30 s.
agents: 600
topology: hierarchical
fanout: 0
timing: network
roundsMax: 180
network: {loss: 0.02}
facts: {readings: 2}
workload: {perRound: 0}
faults:
  - {kind: crash, at: 25, share: 0.4, of: leaders}
operations:
  - {kind: publish, at: [0, 26], with: histogram, expect: {withinMillis: 30000}}
  - {kind: publish, at: [0, 26], reading: 1, with: distinct, expect: {withinMillis: 30000}}
  - {kind: report, at: [24, 26], share: 0.05}
  - {kind: choose, at: [20, 25, 60], count: 5, by: "reading0:2:0..1000,reading1:1000..0"}
  - {kind: aggregate, at: [25, 30, 40, 60], with: "top:32", proof: true}
