# Half of all values expire after 10 s and keys are overwritten, while some agents crash and the swarm is partitioned
# for longer than the TTL. No agent serves an expired key, all delete it, and expiry never removes a later write.
agents: 60
timing: lockstep
roundsMax: 600
workload: {from: 0, to: 150, perRound: 3, keys: 80, ending: 0.5, ttlMillis: 10000}
faults:
  - {kind: crash, at: 20, count: 4}
  - {kind: partition, from: 40, to: 120, share: 0.3}
expectations:
  allKnownWithinRounds: 60
