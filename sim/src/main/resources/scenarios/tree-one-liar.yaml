summary: >
  One of 300 members of a tree lies in every way for 20 s. No honest agent is declared dead, silenced or blamed, no entry
  is lost, no group is divided or loses its leader, and every write reaches all honest agents within 4 s.
agents: 300
topology: hierarchical
fanout: 0
timing: network
roundsMax: 250
settings: {tombstoneMillis: 31000, pairKeys: true}
workload: {from: 0, to: 100, perRound: 1}
faults:
  - {kind: lie, from: 50, to: 150, count: 1, behaviour: all}
expectations:
  noLiveDeclaredDead: true
  writesSurvive: true
  heldWithinRounds: 20
  noGroupDivided: true
  leaderlessRoundsMax: 10
