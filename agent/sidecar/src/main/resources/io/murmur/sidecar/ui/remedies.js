// What to do about each trouble that an agent may report of itself.
export const REMEDIES = {
  store: ['Its disk is mostly full or read-only. Make room: the agent then saves everything by itself.', ['health']],
  clock: ['Set the clock of its machine, and have a time server keep it right.', ['health']],
  identity: ['A data directory was copied. Stop one of the two agents, or start it once with --new-identity.', ['health']],
  memory: ['Delete what is not needed, or give all agents more memory (-Xmx in MURMUR_JAVA_OPTS).', ['list']],
  key: ['If the other one is an agent of yours, give both the same security.keys and swarm.id.', ['doctor']],
  seeds: ['One of the seeds must run, be reached by UDP, and have the same security.keys and swarm.id.', ['doctor']],
  address: ['Set agent.advertise to the address at which the others reach this agent, and restart it.', ['doctor']],
  telemetry: ['Look at the receiver. The agent works on without it.', ['health']],
  passport: ['Have the authority make a new passport, and put it in the place of the old one.', ['health']],
  tokens: ['Mend the file: the agent reads it again by itself.', ['health']],
  certificate: ['Renew the certificate or mend its files: the agent reads them again by itself.', ['health']],
  ledger: ['See which shard lacks a leader, a member or room.', ['ledger status']],
  audit: ['Make room on the disk, or mend the permissions of the file.', ['health']],
  quorum: ['Start or reconnect the voters that are down. If they are lost for good, start over with a new authority.', ['voters']],
};

/** What to do while the agent is not a ready member of its swarm. */
export const STAGES = {
  new: ['The agent is starting.', ['doctor']],
  joining: ['The agent looks for its swarm. If that lasts, the command says why.', ['doctor']],
  silent: ['Another agent has the same identity. This one waits until that one stops.', ['health']],
  leaving: ['The agent is leaving the swarm and will end.', ['health']],
  left: ['The agent has left the swarm.', ['health']],
};
