# An agent restarts before it has saved its group, and its seeds are gone. Only its former peers can lead it back.
agents: 6
bootstrap: seeds
topology: hierarchical
fanout: 0
timing: network
seed: 2
roundsMax: 500
network:
  regions:
    names: [seeds, others]
    block: 3
    latency: {kind: constant, millis: 1.0}
facts: {readings: 1}
operations:
  - {kind: members, at: [140, 160, 180, 200, 220, 240]}
faults:
  - {kind: leave, at: 100, count: 3, region: seeds}
  - {kind: crash, at: 130, count: 1}
  - {kind: restart, at: 132, staleSeeds: true, region: others}
expectations: {heldByAllLive: false, omittedRoundsMax: 25, healthyWithinRounds: 100}
