# Twenty agents reject writes while 40 are unsent, and applications write 60 per round. Each rejected writer is notified
# and retries, and in the end every write is on all agents.
agents: 20
timing: lockstep
roundsMax: 26
settings:
  newsMax: 40
workload: {from: 0, to: 9, perRound: 60}
expectations:
  convergedWithinRounds: 8
  noWriteLost: true
  noLiveDeclaredDead: true
