# An agent that is stopped while it joins hands over to its seeds.
agents: 5
places: 17
bootstrap: seeds
fanout: 0
timing: network
seed: 164
roundsMax: 1702
network:
  latency:
    kind: uniform
    leastMillis: 1.0
    mostMillis: 10.0
workload:
  to: 15
  valueBytes: 17000
faults:
  - kind: replace
    from: 16
    to: 22
    count: 12
  - kind: crash
    from: 0
    to: 32
    count: 3
  - kind: restart
    at: 51
    kept: true
expectations:
  heldByAllLive: false
  dataIsSafe: true
