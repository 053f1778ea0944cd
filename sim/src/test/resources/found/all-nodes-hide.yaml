# A group whose nodes all withhold an entry gets it as soon as the multicast is overdue.
agents: 10100
topology: hierarchical
fanout: 0
seed: 6
timing: lockstep
roundsMax: 60
network:
  regions: {count: 20, block: 100}
workload: {from: 0, perRound: 1}
faults:
  - {kind: lie, from: 0, share: 1, of: leaders, region: region-19, behaviour: hiding}
  - {kind: lie, from: 0, share: 1, of: relays, region: region-19, behaviour: hiding}
  - {kind: lie, from: 0, share: 0.3333334, behaviour: hiding}
expectations:
  heldWithinRounds: 12
