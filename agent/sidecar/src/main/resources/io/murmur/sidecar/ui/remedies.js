// The remedy for each trouble (health problem) that an agent can report.
export const REMEDIES = {
  store: ['The disk is probably full or read-only. Free some space, and the agent will persist everything.', ['health']],
  clock: ['Correct the system clock, and keep it synchronised with a time server.', ['health']],
  overload: ['Give the agent more CPU, or look for swapping, throttling and long garbage collections.', ['health']],
  identity: ['A data directory was copied. Stop one of the two agents, or start it once with --new-identity.', ['health']],
  memory: ['Delete unneeded entries, or give all agents more memory (-Xmx in MURMUR_JAVA_OPTS).', ['list']],
  retention: ['Forget the members and groups that are gone for good, or give all agents more memory.', ['members']],
  key: ['If the sender is one of your agents, give both the same security.keys and swarm.id.', ['doctor']],
  keyring: ['Make the key file writable, or copy the key file of another agent, and reload.', ['keys', 'reload']],
  seeds: ['At least one seed must be running, be reachable over UDP, and have the same security.keys and swarm.id.', ['doctor']],
  address: ['Set agent.advertise to the address at which the others reach this agent, and restart it.', ['doctor']],
  telemetry: ['Check the telemetry receiver. The agent keeps working without it.', ['health']],
  passport: ['Have the authority issue a new passport, and replace the old file with it.', ['health']],
  enrolment: ['Give the agent a valid join token, and check that an issuer is running and reachable.', ['health']],
  delegation: ['Have the authority sign a new delegation, and replace the old file with it.', ['health']],
  tokens: ['Fix the tokens file. The agent reloads it automatically.', ['health']],
  certificate: ['Renew the certificate or fix its files. The agent reloads them automatically.', ['health']],
  ledger: ['Check which shard lacks a leader, a member or space.', ['ledger', 'status']],
  audit: ['Free disk space, or fix the permissions of the audit file.', ['health']],
  topology: ['Restart the agents that are still flat with swarm.topology: hierarchical, one at a time.', ['doctor']],
  lost: ['Restart or reconnect the agents of the lost groups. If they are gone for good, run murmur forget --group with each id.', ['doctor']],
  tree: ['Check the network between this agent and the others. It finds another group or unit by itself.', ['tree']],
  admission: ['Give this agent a valid passport.', ['health']],
  census: ['Install the roll that the authority signed, or the library that the reason names.', ['health']],
  revocations: ['Replace the authority of the swarm, and issue new passports.', ['health']],
  program: ['Fix the line of the program that the reason names, and restart its application.', ['health']],
  member: ['Stop the agent that is named, and revoke its passport.', ['health']],
  quorum: ['Start or reconnect the voters that are down. If they are lost for good, start over with a new authority.', ['voters']],
};

/** The advice for each lifecycle stage other than ready. */
export const STAGES = {
  new: ['The agent is starting.', ['doctor']],
  joining: ['The agent is trying to join its swarm. If this persists, diagnose it with:', ['doctor']],
  silent: ['Another agent has the same identity. This one waits until that one stops.', ['health']],
  leaving: ['The agent is leaving the swarm and will exit.', ['health']],
  left: ['The agent has left the swarm.', ['health']],
};
