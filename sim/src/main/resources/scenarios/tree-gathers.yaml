# Random agents list members by a tag, choose five agents, and count the holders of a key while other keys are written.
# Every answer is exact. The limits on datagrams are 30,000 and 2,500,000 for a million agents.
agents: 10000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 30
facts: {tags: 2, services: 1000}
workload: {from: 0, to: 1, perRound: 1}
operations:
  - {kind: members, at: 0, where: tag0=7, expect: {exact: true, withinMillis: 1000, datagramsPerAgent: 0.03}}
  - {kind: choose, at: 2, count: 5, expect: {exact: true, withinMillis: 1000, datagramsPerAgent: 0.03}}
  - {kind: count, at: 1, expect: {exact: true, withinMillis: 3000, datagramsPerAgent: 2.5}}
