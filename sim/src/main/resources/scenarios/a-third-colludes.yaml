summary: >
  For 20 s, exactly a third of the members show one false watermark, claim to lack every entry, and accuse the same
  member. No entry is lost, and no honest agent is declared dead.
agents: 99
timing: network
roundsMax: 300
settings: {tombstoneMillis: 31000, pairKeys: true}
workload: {from: 0, to: 10, perRound: 2}
faults:
  - {kind: lie, from: 100, to: 200, share: 0.3333334, behaviour: colluding}
expectations:
  noLiveDeclaredDead: true
  writesSurvive: true
