# Gathers with 5 % packet loss, just after a tenth of the group leaders have crashed, and again while their groups elect
# others. An answer that is called whole may list an agent that has just died, but never lacks a live one.
agents: 3000
topology: hierarchical
fanout: 0
timing: network
roundsMax: 14
network: {loss: 0.05}
facts: {tags: 2, services: 1000}
workload: {from: 0, to: 1, perRound: 1}
faults:
  - {kind: crash, at: 0, share: 0.1, of: leaders}
operations:
  - {kind: members, at: [0, 7], where: tag0=7, deadlineMillis: 1200}
  - {kind: choose, at: [0, 7], count: 5, deadlineMillis: 1200}
  - {kind: count, at: 1, deadlineMillis: 2400}
expectations:
  heldByAllLive: false
