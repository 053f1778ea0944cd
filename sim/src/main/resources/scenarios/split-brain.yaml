summary: >
  The swarm is partitioned for 20 s, and both sides keep accepting writes. Within 4 s of healing, all agents have the
  writes of both sides, and no agent is considered dead.
agents: 60
timing: network
roundsMax: 200
workload: {from: 0, to: 120, perRound: 1}
faults:
  - {kind: partition, from: 10, to: 110, share: 0.5}
expectations:
  writesSurvive: true
  recoveredWithinRounds: 20
