# 30 % of the clocks are set up to an hour forward or back, and corrected later. No update is lost or delayed, no
# overwritten or deleted value reappears, and the swarm converges.
agents: 40
timing: lockstep
roundsMax: 200
workload: {from: 0, to: 150, perRound: 2, keys: 30, deletes: 0.2}
faults:
  - {kind: clock, from: 25, to: 100, share: 0.3, seconds: 3600}
expectations:
  convergedWithinRounds: 8
  heldWithinRounds: 10
  noLiveDeclaredDead: true
