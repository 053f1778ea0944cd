summary: >
  An operator rotates the swarm's key while 2 % of the datagrams are lost and 1 % of the agents crash. All running
  agents end with only the new key, and none is cut off.
agents: 300
topology: hierarchical
fanout: 0
roundsMax: 1500
network: {loss: 0.02}
workload: {perRound: 0}
faults:
  - {kind: crash, from: 0, to: 100, share: 0.01}
operations:
  - {kind: rotate, at: 5, expect: {exact: true}}
