# An agent that is cut off and short of room deletes no later write when a TTL of 31 minutes ends.
agents: 3
bootstrap: resting
fanout: 0
roundsMax: 13500
settings: {entriesMax: 200}
network: {regions: {names: [main, branch], block: 2}}
workload: {from: 5, to: 400, keys: 90, deletes: 0.4, ending: 0.5, ttlMillis: 1860000}
faults:
  - {kind: partition, from: 300, to: 12900, region: branch}
expectations: {heldByAllLive: false, dataIsSafe: true, healthyWithinRounds: 600}
