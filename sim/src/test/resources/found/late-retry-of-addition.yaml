# A job that was cut off right after an addition does not acknowledge its retry, because the subtotal has left it out.
agents: 3
bootstrap: resting
fanout: 0
seed: 2
roundsMax: 1400
jobs: {perRound: 2, from: 10, to: 19, lifetimeRounds: 600, adds: true}
faults:
  - {kind: partition, from: 22, to: 420, share: 0.25}
expectations: {heldByAllLive: false}
