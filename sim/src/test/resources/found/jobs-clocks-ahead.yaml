# Violated "jobs follow the time of lasting agents": four jobs moved the time of three servers.
agents: 3
topology: flat
fanout: 0
roundsMax: 1000
jobs: {perRound: 4, from: 20, lifetimeRounds: 50, clockSeconds: 600}
