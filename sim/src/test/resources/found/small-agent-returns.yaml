# An agent that fills up while it catches up collects no tombstone that it has missed.
agents: 3
bootstrap: seeds
fanout: 0
seed: 1
roundsMax: 2300
settings: {entriesByAgent: [0, 0, 60]}
network: {regions: {names: [large, small], block: 2}}
workload: {from: 30, to: 189, perRound: 4, keys: 50, deletes: 0.7, churn: 0.6, deletesFrom: 60, burstRounds: 30, pauseRounds: 100}
faults:
  - {kind: crash, at: 150, region: small}
  - {kind: restart, at: 550, kept: true}
  - {kind: loss, from: 550, to: 600, share: 0.4}
expectations: {heldByAllLive: false, healthyWithinRounds: 1500, dataIsSafe: true}
