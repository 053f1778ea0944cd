# The first seed to respond to a job is another job with the same wrong clock.
agents: 7
bootstrap: resting
fanout: 0
timing: network
seed: 7003001
roundsMax: 830
workload: {from: 10, to: 79, keys: 20, deletes: 0.2, pauseRounds: 9}
jobs: {perRound: 0.3, from: 10, to: 29, lifetimeRounds: 50, lifetimeRoundsMax: 50, killed: 0.5, clockSeconds: 30}
expectations: {heldByAllLive: false, dataIsSafe: true}
