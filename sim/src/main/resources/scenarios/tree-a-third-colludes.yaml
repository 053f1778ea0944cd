summary: >
  For 20 s, exactly a third of one group shows one false watermark to its own and to other groups, claims to lack every
  entry, and accuses the same member. No entry is lost, no honest agent is declared dead, and no group is divided.
agents: 297
topology: hierarchical
fanout: 0
timing: network
roundsMax: 350
settings: {tombstoneMillis: 31000, pairKeys: true}
workload: {from: 0, to: 10, perRound: 2}
faults:
  - {kind: lie, from: 150, to: 250, share: 0.3333334, of: group, behaviour: colluding}
expectations:
  noLiveDeclaredDead: true
  writesSurvive: true
  noGroupDivided: true
