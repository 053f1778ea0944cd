# A non-member sends 50 random and mutated datagrams per round, spoofing members. No agent fails, exceeds a limit or
# accepts an entry without its owner's signature, and the swarm converges afterwards.
agents: 50
timing: lockstep
roundsMax: 62
workload: {from: 0, to: 30, perRound: 2}
faults:
  - {kind: hostile, from: 0, to: 40, perRound: 50}
expectations:
  convergedWithinRounds: 2
