# A lease that does not fit into a datagram with its expiry record still expires, if that is lost with its writer.
agents: 4
bootstrap: resting
fanout: 0
timing: network
roundsMax: 500
network: {loss: 0.25}
workload: {from: 3, to: 8, perRound: 20, valueBytes: 500, valueBytesMax: 2500, ending: 1.0, ttlMillis: 2000}
faults:
  - {kind: crash, at: 9, count: 3}
expectations: {heldByAllLive: false, dataIsSafe: true}
