# Agents agree, and revive no key, if only a minority has the higher watermark.
agents: 6
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 1202046
roundsMax: 2578
settings: {tombstoneMillis: 31000, groupMax: 8, forgetMillis: 80000, entriesMax: 120}
workload: {from: 177, to: 327, keys: 100, deletes: 0.6}
faults:
- {kind: leave, at: 182, count: 3, kept: true}
- {kind: crash, from: 212, to: 213, count: 1}
- {kind: restart, at: 922, kept: true, count: 1, moved: true}
- {kind: restart, at: 927, kept: true}
expectations: {dataIsSafe: true, heldByAllLive: false, healthyWithinRounds: 1500, collectsWithinRounds: 1500, omittedRoundsMax: 25}
