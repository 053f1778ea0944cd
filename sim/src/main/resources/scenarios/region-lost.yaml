summary: >
  All machines in one of three regions lose power, and restart without their state 30 s later. The others keep running
  and detect the crashes within 30 s. No write is lost.
agents: 60
timing: network
roundsMax: 350
workload: {from: 0, to: 200, perRound: 1}
network:
  latency: {kind: log-normal, medianMillis: 0.5, p99Millis: 2}
  regions:
    names: [europe, america, asia]
    block: 20
    latency: {kind: uniform, leastMillis: 35, mostMillis: 45}
faults:
  - {kind: crash, at: 10, region: europe}
  - {kind: restart, at: 160}
expectations:
  writesSurvive: true
  deadKnownWithinRounds: 150
  recoveredWithinRounds: 150
