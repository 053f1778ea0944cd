# Idle agents test only the detours that they use, although each has many.
agents: 100
bootstrap: resting
fanout: 0
timing: network
roundsMax: 900
settings: {pairKeys: true}
network:
  obstacles: {missingLinks: 0.2}
workload: {from: 400}
expectations: {heldByAllLive: false, healthyWithinRounds: 200}
