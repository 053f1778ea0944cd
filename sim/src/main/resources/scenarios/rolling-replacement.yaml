summary: >
  Every agent is replaced twice by one with an empty disk, on links of 10 Mbit/s, during bursts of large values. An old
  agent leaves as soon as a new one is ready. No write is lost, and neither is a value that agents fetch only on a read.
agents: 3
timing: network
roundsMax: 900
settings: {eagerBytesMax: 32768}
network: {bandwidth: 1250000, latency: {kind: constant, millis: 5}}
workload: {from: 5, to: 65, perRound: 40, pauseRounds: 29, valueBytes: 17000, valueBytesMax: 40000}
faults:
  - {kind: replace, from: 6, to: 96, count: 6}
expectations:
  writesSurvive: true
  dataIsSafe: true
  noLiveDeclaredDead: true
