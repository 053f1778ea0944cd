# Twenty agents reject writes while 40 are unsent, and applications write 160 per round. Each rejected writer is notified
# and retries, and in the end every write is on all agents.
agents: 20
timing: lockstep
roundsMax: 40
settings:
  newsMax: 40
workload: {from: 0, to: 9, perRound: 160}
expectations:
  convergedWithinRounds: 8
  noWriteLost: true
  noLiveDeclaredDead: true
