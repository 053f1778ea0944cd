file_format: definition/2
attributes:
  - key: murmur.agent.id
    type: string
    stability: development
    brief: The agent's ID, 64 bits in hexadecimal.
    examples: ["0f3a9c2e11d04b77"]
  - key: murmur.agent.name
    type: string
    stability: development
    brief: The agent's human-readable name.
    examples: ["edge-eu-7"]
  - key: murmur.agent.zone
    type: string
    stability: development
    brief: The agent's configured zone, or `-` if it has none.
    examples: ["eu-west/1a", "-"]
  - key: murmur.swarm.name
    type: string
    stability: development
    brief: The name of the swarm that the agent belongs to.
    examples: ["edge-eu"]
  - key: murmur.agent.state
    stability: development
    brief: The agent's lifecycle state.
    type:
      members:
        - {id: new, value: new, brief: Created but not started., stability: development}
        - {id: joining, value: joining, brief: Contacting its seeds., stability: development}
        - {id: ready, value: ready, brief: A member of the swarm., stability: development}
        - {id: silent, value: silent, brief: "Not gossiping, because an older agent has the same identity.", stability: development}
        - {id: leaving, value: leaving, brief: Announcing that it is leaving., stability: development}
        - {id: left, value: left, brief: No longer a member., stability: development}
  - key: murmur.agent.trouble
    stability: development
    brief: The kind of trouble (health problem) that an agent reports.
    type:
      members:
        - {id: store, value: store, brief: The agent cannot persist its state., stability: development}
        - {id: clock, value: clock, brief: The agent's clock is too far from those of other members., stability: development}
        - {id: identity, value: identity, brief: Another agent has the same identity key., stability: development}
        - {id: memory, value: memory, brief: The agent is nearly out of memory., stability: development}
        - {id: key, value: key, brief: The agent receives datagrams that none of its keys can decrypt., stability: development}
        - {id: seeds, value: seeds, brief: "No seed has responded yet, or the agent reaches its seeds from an address other than the one it advertises.", stability: development}
        - {id: telemetry, value: telemetry, brief: The telemetry receiver does not accept the agent's exports., stability: development}
        - {id: api, value: api, brief: "The API's token file, certificate or audit log has a problem.", stability: development}
        - {id: quorum, value: quorum, brief: The voters cannot decide. Reported once the agent knows of voters., stability: development}
        - {id: keyring, value: keyring, brief: The agent cannot apply the swarm's last change of keys. Reported only while that lasts., stability: development}
        - {id: enrolment, value: enrolment, brief: "The agent cannot obtain or renew its passport, or its delegation is invalid or expires soon. Reported only while that lasts.", stability: development}
        - {id: tree, value: tree, brief: "The agent is in no group, or cannot reach the leader of the swarm. Reported only while that lasts.", stability: development}
        - {id: census, value: census, brief: "The roll is invalid, or the library for ballots does not load. Reported only while that lasts.", stability: development}
        - {id: admission, value: admission, brief: "The agent is not admitted, or has no capacity for revocations. Reported only while that lasts.", stability: development}
        - {id: program, value: program, brief: "The program of an embedded agent has failed, or is blocked. Reported only while that lasts.", stability: development}
        - {id: overload, value: overload, brief: "The agent repeatedly runs half a second or more late. Reported only while that lasts.", stability: development}
        - {id: renewal, value: renewal, brief: "A long-lived join token, or a long-lived passport that the authority signed, expires soon. Reported only while that lasts.", stability: development}
        - {id: isolated, value: isolated, brief: "All other members that the agent knows are dead. Reported only while that lasts.", stability: development}
        - {id: buffers, value: buffers, brief: "The API has closed connections for lack of buffers. Reported only while that lasts.", stability: development}
        - {id: discarded, value: discarded, brief: "The agent discarded values after a long absence, and can still restore them. Reported only while that lasts.", stability: development}
        - {id: waiting, value: waiting, brief: "A busy swarm has deferred the join of the agent. Reported only while that lasts.", stability: development}
        - {id: horizon, value: horizon, brief: "The agent collects tombstones for lack of room, and so keeps the swarm's horizon short. Reported only while that lasts.", stability: development}
        - {id: incomplete, value: incomplete, brief: "The agent lacks entries that did not fit, so it is unready and rejects reads. Reported only while that lasts.", stability: development}
        - {id: values, value: values, brief: "The agent lacks large values that no peer supplies, or that do not fit. Reported only while that lasts.", stability: development}
        - {id: throttled, value: throttled, brief: "Writes at the agent keep waiting for the other agents to apply the earlier ones. Reported only while that lasts.", stability: development}
  - key: murmur.service.health
    stability: development
    brief: The result of a service's last health check.
    type:
      members:
        - {id: healthy, value: healthy, brief: The service is returned by lookups., stability: development}
        - {id: unhealthy, value: unhealthy, brief: The check failed or has not completed yet., stability: development}
  - key: murmur.handler.outcome
    stability: development
    brief: The outcome of a handler's command.
    type:
      members:
        - {id: succeeded, value: succeeded, brief: "It exited with code 0, or with a code that is a choice of its question.", stability: development}
        - {id: failed, value: failed, brief: "It failed to start, timed out or exited with another code.", stability: development}
        - {id: dropped, value: dropped, brief: "It was not run, because the queue was full.", stability: development}
  - key: murmur.handler.trigger
    stability: development
    brief: What triggered a handler.
    type:
      members:
        - {id: member_joined, value: member_joined, brief: A member joined., stability: development}
        - {id: member_returned, value: member_returned, brief: A dead or departed member returned., stability: development}
        - {id: member_dead, value: member_dead, brief: A member was declared dead., stability: development}
        - {id: member_left, value: member_left, brief: A member left., stability: development}
        - {id: leader_changed, value: leader_changed, brief: The leader changed., stability: development}
        - {id: group_lost, value: group_lost, brief: A group was lost., stability: development}
        - {id: group_resolved, value: group_resolved, brief: A lost group returned or was forgotten., stability: development}
        - {id: trouble, value: trouble, brief: A trouble began., stability: development}
        - {id: trouble_ended, value: trouble_ended, brief: A trouble ended., stability: development}
        - {id: pattern, value: pattern, brief: A pattern was detected., stability: development}
        - {id: event, value: event, brief: An event arrived., stability: development}
        - {id: query, value: query, brief: A query arrived., stability: development}
        - {id: question, value: question, brief: A question awaits the agent's vote., stability: development}
        - {id: call, value: call, brief: A call arrived., stability: development}
  - key: murmur.handler.exit_code
    type: int
    stability: development
    brief: The exit code of a handler's command.
    examples: [0, 1]
  - key: murmur.service.label
    type: string
    stability: development
    brief: "The name of a service, followed in a check by the instance's ID if it has its own."
    examples: ["web"]
  - key: murmur.check.kind
    stability: development
    brief: How a service's health is checked.
    type:
      members:
        - {id: http, value: http, brief: An HTTP request., stability: development}
        - {id: tcp, value: tcp, brief: A TCP connection., stability: development}
        - {id: command, value: command, brief: A command., stability: development}
  - key: murmur.query.outcome
    stability: development
    brief: How a query ended at the agent that sent it.
    type:
      members:
        - {id: complete, value: complete, brief: Every expected agent responded., stability: development}
        - {id: incomplete, value: incomplete, brief: Some expected agents did not respond in time., stability: development}
        - {id: uncounted, value: uncounted, brief: "The number of agents to expect was unknown, so the query ran until its timeout.", stability: development}
  - key: murmur.query.response.count
    type: int
    stability: development
    brief: The number of responses to a query.
    examples: [12]
  - key: murmur.stream.kind
    stability: development
    brief: The stream in which the agent delivered something to an application.
    type:
      members:
        - {id: watch, value: watch, brief: A watch of entries., stability: development}
        - {id: event, value: event, brief: A watch of events., stability: development}
        - {id: query, value: query, brief: A subscription to queries., stability: development}
  - key: murmur.query.responder
    stability: development
    brief: What produced the response to a query.
    type:
      members:
        - {id: handler, value: handler, brief: A configured handler., stability: development}
        - {id: built_in, value: built_in, brief: The agent itself., stability: development}
        - {id: program, value: program, brief: A program that subscribed through the API., stability: development}
  - key: murmur.call.side
    stability: development
    brief: The agent's part in a call.
    type:
      members:
        - {id: caller, value: caller, brief: Its application made the call., stability: development}
        - {id: callee, value: callee, brief: It received the call., stability: development}
  - key: murmur.call.outcome
    stability: development
    brief: How a call ended.
    type:
      members:
        - {id: ok, value: ok, brief: The worker responded., stability: development}
        - {id: failed, value: failed, brief: The worker reported an error., stability: development}
        - {id: not_started, value: not_started, brief: "No worker took it, because none was found, reachable or idle.", stability: development}
        - {id: cancelled, value: cancelled, brief: "The caller cancelled it, or its deadline passed.", stability: development}
        - {id: unknown, value: unknown, brief: The worker or an agent was lost during the call., stability: development}
  - key: murmur.team.name
    type: string
    stability: development
    brief: The name of a team.
    examples: ["research"]
  - key: murmur.team.store
    stability: development
    brief: Where a team's data is stored.
    type:
      members:
        - {id: gossip, value: gossip, brief: "In entries, including recently deleted ones.", stability: development}
        - {id: ledger, value: ledger, brief: In the ledger., stability: development}
  - key: murmur.lock.operation
    stability: development
    brief: An operation on a lock or semaphore of the ledger.
    type:
      members:
        - {id: acquire, value: acquire, brief: "An acquisition, including the wait.", stability: development}
        - {id: release, value: release, brief: A release., stability: development}
  - key: murmur.lock.outcome
    stability: development
    brief: The outcome of an operation on a lock.
    type:
      members:
        - {id: acquired, value: acquired, brief: The session holds the lock., stability: development}
        - {id: held, value: held, brief: Other sessions held the lock until the wait ended., stability: development}
        - {id: released, value: released, brief: The session released the lock., stability: development}
        - {id: not_held, value: not_held, brief: The session did not hold the lock that it tried to release., stability: development}
        - {id: failed, value: failed, brief: "The ledger rejected the request, or did not respond.", stability: development}
  - key: murmur.keyring.step
    stability: development
    brief: A step in changing the swarm's keys.
    type:
      members:
        - {id: add, value: add, brief: A new key is distributed., stability: development}
        - {id: share, value: share, brief: An existing key is distributed., stability: development}
        - {id: use, value: use, brief: A key becomes the primary., stability: development}
        - {id: remove, value: remove, brief: A key is removed., stability: development}
  - key: murmur.aggregate.operation
    stability: development
    brief: An operation on an aggregate, or on the agent's own value for it.
    type:
      members:
        - {id: define, value: define, brief: An aggregate is defined., stability: development}
        - {id: delete, value: delete, brief: A definition is deleted., stability: development}
        - {id: report, value: report, brief: The agent reports a value., stability: development}
        - {id: withdraw, value: withdraw, brief: The agent withdraws its value., stability: development}
        - {id: read, value: read, brief: The figures are read., stability: development}
        - {id: prove, value: prove, brief: The figures are read with a proof for one agent., stability: development}
  - key: murmur.merging.kind
    stability: development
    brief: The kind of a value that merges.
    type:
      members:
        - {id: counter, value: counter, brief: A counter., stability: development}
        - {id: set, value: set, brief: A set., stability: development}
        - {id: map, value: map, brief: A map., stability: development}
        - {id: maximum, value: maximum, brief: A maximum., stability: development}
        - {id: minimum, value: minimum, brief: A minimum., stability: development}
  - key: murmur.merging.outcome
    stability: development
    brief: The outcome of a request to change a value that merges.
    type:
      members:
        - {id: applied, value: applied, brief: "The change was applied, or the value already included it.", stability: development}
        - {id: refused, value: refused, brief: "The change was refused: a wrong kind, a limit, or an agent that accepts no writes.", stability: development}
  - key: murmur.census.outcome
    stability: development
    brief: How a census closed.
    type:
      members:
        - {id: decided, value: decided, brief: A choice has more than two thirds of the roll's weight., stability: development}
        - {id: split, value: split, brief: No choice can reach a quorum any more., stability: development}
        - {id: expired, value: expired, brief: The deadline passed without a quorum., stability: development}
        - {id: cancelled, value: cancelled, brief: The asker cancelled the census., stability: development}
  - key: murmur.census.rejection
    stability: development
    brief: Why a message or an entry of a census was rejected.
    type:
      members:
        - {id: malformed, value: malformed, brief: It cannot be decoded or breaks a rule., stability: development}
        - {id: signature, value: signature, brief: A signature is invalid., stability: development}
        - {id: limit, value: limit, brief: Too many censuses are open or too many ballots are waiting., stability: development}
  - key: murmur.dns.name
    type: string
    stability: development
    brief: The name in a DNS query.
    examples: ["web.service.murmur."]
  - key: murmur.dns.outcome
    stability: development
    brief: The outcome of a DNS query.
    type:
      members:
        - {id: found, value: found, brief: The response has at least one record., stability: development}
        - {id: empty, value: empty, brief: The name or record does not exist., stability: development}
        - {id: refused, value: refused, brief: The query is malformed or not for this server., stability: development}
  - key: murmur.pattern.kind
    stability: development
    brief: The kind of collective behaviour detected in the swarm.
    type:
      members:
        - {id: lockstep, value: lockstep, brief: The same agents repeatedly write at the same time., stability: development}
        - {id: cascade, value: cascade, brief: Members fail one after another., stability: development}
        - {id: convergence, value: convergence, brief: Agents with different values converged on one., stability: development}
        - {id: split, value: split, brief: Agents that agreed are split between two values., stability: development}
        - {id: anomaly, value: anomaly, brief: One agent's values are outliers., stability: development}
        - {id: herding, value: herding, brief: Most agents switched to the same value within seconds., stability: development}
  - key: murmur.rollup.measure
    stability: development
    brief: A value by which a leader ranks its members. Rates, and the shares of requests and exchanges, cover five minutes.
    type:
      members:
        - {id: awareness, value: awareness, brief: The local health score., stability: development}
        - {id: heap, value: heap, brief: The share of the heap in use after a collection., stability: development}
        - {id: passport, value: passport, brief: The seconds until the passport expires. The lowest are the worst., stability: development}
        - {id: unhealthy_services, value: unhealthy_services, brief: The number of services that fail their checks., stability: development}
        - {id: failed_handlers, value: failed_handlers, brief: Failed or dropped runs per second., stability: development}
        - {id: failed_requests, value: failed_requests, brief: The share of API requests that failed., stability: development}
        - {id: unanswered_exchanges, value: unanswered_exchanges, brief: The share of exchanges without a response., stability: development}
        - {id: throttled_datagrams, value: throttled_datagrams, brief: Throttled datagrams per second., stability: development}
        - {id: invalid_datagrams, value: invalid_datagrams, brief: Invalid datagrams per second., stability: development}
        - {id: forged_entries, value: forged_entries, brief: Forged entries per second., stability: development}
        - {id: dropped_spans, value: dropped_spans, brief: Dropped spans per second., stability: development}
  - key: murmur.pattern.subject
    type: string
    stability: development
    brief: The name of the per-agent keys in which the pattern was detected.
    examples: ["load"]
  - key: murmur.pattern.agents
    type: int
    stability: development
    brief: The number of agents involved in a pattern.
    examples: [12]
  - key: murmur.twin.state
    stability: development
    brief: Whether another agent has this agent's identity key.
    type:
      members:
        - {id: noticed, value: noticed, brief: A duplicate responded., stability: development}
        - {id: gone, value: gone, brief: The duplicate stopped responding., stability: development}
  - key: murmur.agent.incarnation
    type: int
    stability: development
    brief: The agent's incarnation number, which it increments after a restart or to refute a suspicion.
    examples: [3]
  - key: murmur.agent.awareness.score
    type: int
    stability: development
    brief: The agent's local health score (Lifeguard's local health multiplier); 0 is healthy, higher is slower.
    examples: [0, 2]
  - key: murmur.peer.id
    type: string
    stability: development
    brief: The peer's ID, 64 bits in hexadecimal.
    examples: ["91bc00aa53d1e0f2"]
  - key: murmur.peer.name
    type: string
    stability: development
    brief: The peer's human-readable name.
    examples: ["edge-eu-8"]
  - key: murmur.peer.zone
    type: string
    stability: development
    brief: The peer's zone, or `-` if it has none.
    examples: ["eu-west/1b", "-"]
  - key: murmur.member.state
    stability: development
    brief: A member's state, as seen by this agent.
    type:
      members:
        - {id: alive, value: alive, brief: It is running., stability: development}
        - {id: suspect, value: suspect, brief: It is suspected to have failed., stability: development}
        - {id: dead, value: dead, brief: It was declared dead., stability: development}
        - {id: left, value: left, brief: It left gracefully., stability: development}
  - key: murmur.member.previous_state
    stability: development
    brief: A member's state before the change.
    type:
      members:
        - {id: alive, value: alive, brief: It was running., stability: development}
        - {id: suspect, value: suspect, brief: It was suspected to have failed., stability: development}
        - {id: dead, value: dead, brief: It had been declared dead., stability: development}
        - {id: left, value: left, brief: It had left., stability: development}
  - key: murmur.exchange.id
    type: int
    stability: development
    brief: The ID of the digest exchange, unique per initiating agent.
    examples: [4711]
  - key: murmur.exchange.count
    type: int
    stability: development
    brief: The number of exchanges that the span covers.
    examples: [1]
  - key: murmur.exchange.agreement
    stability: development
    brief: The result of comparing digests.
    type:
      members:
        - {id: same, value: same, brief: Both agents have the same state., stability: development}
        - {id: different, value: different, brief: Their states differ., stability: development}
  - key: murmur.exchange.outcome
    stability: development
    brief: The outcome of a digest exchange that the agent initiated.
    type:
      members:
        - {id: same, value: same, brief: Both agents have the same state., stability: development}
        - {id: different, value: different, brief: Their states differ., stability: development}
        - {id: unanswered, value: unanswered, brief: The peer did not respond before the next round., stability: development}
  - key: murmur.gossip.contact.count
    type: int
    stability: development
    brief: The number of peers contacted in a gossip round.
    examples: [3]
  - key: murmur.gossip.entry.count
    type: int
    stability: development
    brief: The number of entries forwarded in a gossip round.
    examples: [12]
  - key: murmur.gossip.hop.count
    type: int
    stability: development
    brief: The number of hops that an entry travelled from its writer.
    examples: [4]
  - key: murmur.entry.owner.id
    type: string
    stability: development
    brief: The ID of the agent that wrote the entry, 64 bits in hexadecimal.
    examples: ["0f3a9c2e11d04b77"]
  - key: murmur.entry.key
    type: string
    stability: development
    brief: The entry's key without its writers, or the name of its counter, set or map; at most 128 characters.
    examples: ["config/colour"]
  - key: murmur.entry.scope
    stability: development
    brief: Which agents have the entry, unless all do.
    type:
      members:
        - {id: group, value: group, brief: The writer's group., stability: development}
        - {id: agent, value: agent, brief: Only the writer., stability: development}
  - key: murmur.entry.version
    type: int
    stability: development
    brief: The entry's version, a timestamp from its owner's hybrid logical clock.
    examples: [117922304000000]
  - key: murmur.entry.delay
    type: double
    stability: development
    brief: The time from the entry's version timestamp until it was applied, in seconds.
    examples: [0.0123]
  - key: murmur.trace.context.outcome
    stability: development
    brief: How the agent handled a trace context that arrived with an entry or a request.
    type:
      members:
        - {id: followed, value: followed, brief: The trace was continued., stability: development}
        - {id: not_picked, value: not_picked, brief: The trace was not sampled., stability: development}
        - {id: limited, value: limited, brief: The agent had reached its rate limit for traces., stability: development}
  - key: murmur.state.merge.outcome
    stability: development
    brief: The outcome of merging a received entry.
    type:
      members:
        - {id: applied, value: applied, brief: It was merged into the state., stability: development}
        - {id: duplicate, value: duplicate, brief: The agent already has it., stability: development}
        - {id: stale, value: stale, brief: The agent has a newer version., stability: development}
        - {id: behind_watermark, value: behind_watermark, brief: "It is behind the watermark, so it counts as deleted.", stability: development}
        - {id: ahead_of_time, value: ahead_of_time, brief: Its version is too far in the future., stability: development}
        - {id: forged, value: forged, brief: Its seal (signature) is not its owner's., stability: development}
        - {id: too_large, value: too_large, brief: Its key or value exceeds the size limit., stability: development}
        - {id: full, value: full, brief: The state has reached a capacity limit., stability: development}
        - {id: out_of_scope, value: out_of_scope, brief: Its scope does not extend from the sender to this agent., stability: development}
  - key: murmur.state.tombstone.count
    type: int
    stability: development
    brief: The number of tombstones removed in one collection.
    examples: [40]
  - key: murmur.content.hash
    type: string
    stability: development
    brief: The hash of a large value, which is fetched separately from its entry, in hexadecimal.
    examples: ["af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262"]
  - key: murmur.content.fetch.outcome
    stability: development
    brief: The outcome of fetching a large value.
    type:
      members:
        - {id: fetched, value: fetched, brief: The value was received and matches its hash., stability: development}
        - {id: missing, value: missing, brief: No peer returned it., stability: development}
  - key: murmur.probe.outcome
    stability: development
    brief: The outcome of a failure detector probe.
    type:
      members:
        - {id: direct, value: direct, brief: The target responded., stability: development}
        - {id: indirect, value: indirect, brief: The target responded through a relay., stability: development}
        - {id: failed, value: failed, brief: The target did not respond., stability: development}
  - key: murmur.change.type
    stability: development
    brief: What changed in an agent or in its view of the swarm.
    type:
      members:
        - {id: lifecycle, value: lifecycle, brief: Its lifecycle state changed., stability: development}
        - {id: member, value: member, brief: A member's state changed., stability: development}
        - {id: removal, value: removal, brief: A member was removed from the roster., stability: development}
        - {id: refutation, value: refutation, brief: It incremented its incarnation to refute a suspicion., stability: development}
        - {id: identity, value: identity, brief: A duplicate identity appeared or disappeared., stability: development}
        - {id: awareness, value: awareness, brief: Its local health score changed., stability: development}
        - {id: collection, value: collection, brief: Tombstones were collected., stability: development}
        - {id: leadership, value: leadership, brief: It stepped down as the leader of a group., stability: development}
        - {id: regrouping, value: regrouping, brief: It moved to another group., stability: development}
        - {id: division, value: division, brief: It split a group that it leads., stability: development}
        - {id: merger, value: merger, brief: It merged a group that it leads into another., stability: development}
        - {id: loss, value: loss, brief: A group in the unit that it leads timed out., stability: development}
        - {id: abandonment, value: abandonment, brief: It abandoned a unit that cannot elect a leader., stability: development}
        - {id: candidacy, value: candidacy, brief: It started a pre-vote or became a candidate., stability: development}
        - {id: vote, value: vote, brief: It granted its vote., stability: development}
        - {id: lease, value: lease, brief: It acquired the leader lease of a group., stability: development}
        - {id: following, value: following, brief: It learned of a group's leader., stability: development}
        - {id: configuration, value: configuration, brief: The voting members of a group changed., stability: development}
        - {id: listing, value: listing, brief: "A group joined the unit that it leads, or has new nodes.", stability: development}
        - {id: referral, value: referral, brief: It redirected a joining agent., stability: development}
        - {id: clock, value: clock, brief: "Its system clock, or the skew from other members, changed.", stability: development}
        - {id: group_lost, value: group_lost, brief: It learned that a group is lost., stability: development}
        - {id: group_returned, value: group_returned, brief: It learned that a lost group has returned., stability: development}
        - {id: group_forgotten, value: group_forgotten, brief: It learned that a lost group was forgotten., stability: development}
        - {id: generation, value: generation, brief: It began a generation as the swarm's leader., stability: development}
        - {id: dissolution, value: dissolution, brief: It dissolved a top unit that had a single group., stability: development}
        - {id: legacy, value: legacy, brief: "It learned that the swarm has legacy agents, or has none left.", stability: development}
        - {id: subscription, value: subscription, brief: A subscription to a service changed., stability: development}
        - {id: facts, value: facts, brief: "It dropped facts of former members, or wrote its own again.", stability: development}
        - {id: owners, value: owners, brief: It declared owners of expiring keys gone., stability: development}
        - {id: handover, value: handover, brief: It ended the handover of its entries and values as it left., stability: development}
        - {id: refusal, value: refusal, brief: It refused a message or a claim that it could not trust., stability: development}
  - key: murmur.clock.change
    stability: development
    brief: What happened to an agent's clock.
    type:
      members:
        - {id: slept, value: slept, brief: The machine was suspended., stability: development}
        - {id: set, value: set, brief: The system clock was stepped., stability: development}
        - {id: differs, value: differs, brief: The skew from other members exceeds the limit., stability: development}
        - {id: agrees, value: agrees, brief: The skew is within the limit again., stability: development}
  - key: murmur.multicast.step
    stability: development
    brief: The agent's action in multicasting updates through the tree.
    type:
      members:
        - {id: carried, value: carried, brief: It accepted jobs to forward., stability: development}
        - {id: announced, value: announced, brief: It announced entries to some members of its group., stability: development}
        - {id: abandoned, value: abandoned, brief: It abandoned a job that was never acknowledged., stability: development}
  - key: murmur.gather.child.count
    type: int
    stability: development
    brief: The number of a unit's children that a share of a gather lists.
    examples: [11]
  - key: murmur.group.id
    type: string
    stability: development
    brief: The ID of the group or unit, 64 bits in hexadecimal.
    examples: ["7cc33f937410699f"]
  - key: murmur.group.previous_id
    type: string
    stability: development
    brief: The ID of the previous group, 64 bits in hexadecimal.
    examples: ["0b1cfe2211409a10"]
  - key: murmur.group.level
    type: int
    stability: development
    brief: "The group's level in the tree: 0 for a group of agents, higher for units."
    examples: [0, 1]
  - key: murmur.group.size
    type: int
    stability: development
    brief: The number of members in the group.
    examples: [129]
  - key: murmur.election.term
    type: int
    stability: development
    brief: The election term. A term has at most one leader.
    examples: [3]
  - key: murmur.election.step
    stability: development
    brief: A step that an agent took or observed in a group's election.
    type:
      members:
        - {id: asked, value: asked, brief: It started a pre-vote., stability: development}
        - {id: stood, value: stood, brief: It became a candidate., stability: development}
        - {id: won, value: won, brief: "It won the term.", stability: development}
        - {id: lease_began, value: lease_began, brief: It acquired the leader lease., stability: development}
        - {id: stepped_down, value: stepped_down, brief: It stepped down., stability: development}
        - {id: handed_over, value: handed_over, brief: It transferred leadership., stability: development}
        - {id: followed, value: followed, brief: It learned of the leader., stability: development}
        - {id: voted, value: voted, brief: It granted its vote., stability: development}
        - {id: configured, value: configured, brief: A new configuration took effect., stability: development}
        - {id: removed, value: removed, brief: It was removed from the configuration., stability: development}
  - key: murmur.leader.resignation.reason
    stability: development
    brief: Why a leader stepped down.
    type:
      members:
        - {id: lease_ended, value: lease_ended, brief: "Its lease expired, because no majority responded in time.", stability: development}
        - {id: higher_term, value: higher_term, brief: It saw a higher term., stability: development}
        - {id: handed_over, value: handed_over, brief: It transferred leadership., stability: development}
        - {id: left, value: left, brief: "It left.", stability: development}
  - key: murmur.message.family
    stability: development
    brief: The part of the tree protocol that a message belongs to.
    type:
      members:
        - {id: election, value: election, brief: Leader election., stability: development}
        - {id: multicast, value: multicast, brief: Multicast of updates., stability: development}
        - {id: tree, value: tree, brief: Maintenance of the tree's structure., stability: development}
  - key: murmur.hierarchy.change
    stability: development
    brief: A change to the tree's structure that an agent made or observed.
    type:
      members:
        - {id: regrouping, value: regrouping, brief: It moved to another group., stability: development}
        - {id: division, value: division, brief: It split the group that it leads., stability: development}
        - {id: merger, value: merger, brief: It merged the group that it leads into another., stability: development}
        - {id: listing, value: listing, brief: A group joined the unit that it leads., stability: development}
        - {id: update, value: update, brief: A group in that unit has new nodes., stability: development}
        - {id: loss, value: loss, brief: A group in that unit timed out., stability: development}
        - {id: abandonment, value: abandonment, brief: "It abandoned its parent unit, which cannot elect a leader.", stability: development}
        - {id: referral, value: referral, brief: It redirected a joining agent., stability: development}
        - {id: group_lost, value: group_lost, brief: It learned that a group anywhere in the swarm is lost., stability: development}
        - {id: group_returned, value: group_returned, brief: It learned that a lost group has returned., stability: development}
        - {id: group_forgotten, value: group_forgotten, brief: It learned that a lost group was forgotten., stability: development}
        - {id: generation, value: generation, brief: It began a generation as the swarm's leader., stability: development}
        - {id: dissolution, value: dissolution, brief: It dissolved a top unit that had a single group., stability: development}
        - {id: legacy, value: legacy, brief: "It learned that the swarm has legacy agents, or has none left.", stability: development}
  - key: murmur.count.outcome
    stability: development
    brief: The outcome of counting the swarm.
    type:
      members:
        - {id: whole, value: whole, brief: The count covers the entire swarm., stability: development}
        - {id: partial, value: partial, brief: The count covers part of the swarm., stability: development}
        - {id: unanswered, value: unanswered, brief: No leader responded., stability: development}
  - key: murmur.gather.kind
    stability: development
    brief: What a gather asks every group.
    type:
      members:
        - {id: members, value: members, brief: A page of members., stability: development}
        - {id: best, value: best, brief: The best agents for a task., stability: development}
        - {id: tally, value: tally, brief: The number of members by status or by keys., stability: development}
        - {id: holders, value: holders, brief: The number of agents that have an entry., stability: development}
        - {id: aggregate, value: aggregate, brief: The figures of the values that agents report under one name., stability: development}
        - {id: forget, value: forget, brief: To forget a dead member., stability: development}
        - {id: services, value: services, brief: A page of service names., stability: development}
        - {id: instances, value: instances, brief: A page of a service's instances., stability: development}
        - {id: other, value: other, brief: Any other question., stability: development}
  - key: murmur.gather.outcome
    stability: development
    brief: How a gather ended.
    type:
      members:
        - {id: whole, value: whole, brief: The answer covers the entire swarm., stability: development}
        - {id: partial, value: partial, brief: "Some groups or agents are missing, or the tree is changing.", stability: development}
        - {id: cut_off, value: cut_off, brief: The top did not respond in time., stability: development}
        - {id: throttled, value: throttled, brief: Too many gathers were running., stability: development}
        - {id: too_large, value: too_large, brief: The question does not fit into a datagram., stability: development}
  - key: murmur.coverage.agents
    type: int
    stability: development
    brief: The number of live agents that an answer covers.
    examples: [1200]
  - key: murmur.coverage.groups
    type: int
    stability: development
    brief: The number of groups that an answer covers.
    examples: [9]
  - key: murmur.coverage.missing_groups
    type: int
    stability: development
    brief: The number of groups and units that are lost or did not respond.
    examples: [0, 1]
  - key: murmur.coverage.missing_agents
    type: int
    stability: development
    brief: The number of agents that were asked individually and did not respond.
    examples: [0, 3]
  - key: murmur.lookup.outcome
    stability: development
    brief: What the index's answer about a service stands for.
    type:
      members:
        - {id: whole, value: whole, brief: "It is current, and covers the entire swarm.", stability: development}
        - {id: partial, value: partial, brief: "It is current, but some groups are missing.", stability: development}
        - {id: stale, value: stale, brief: "The top is unreachable, so distant instances are the last known ones.", stability: development}
        - {id: unknown, value: unknown, brief: "The top has never responded, so distant instances are unknown.", stability: development}
  - key: murmur.lookup.instance.count
    type: int
    stability: development
    brief: "The number of a service's instances, healthy or not."
    examples: [40]
  - key: murmur.subscription.change
    stability: development
    brief: What happened to a subscription to a service.
    type:
      members:
        - {id: updated, value: updated, brief: It received another answer., stability: development}
        - {id: expired, value: expired, brief: "It ended, because nobody looked the service up.", stability: development}
        - {id: evicted, value: evicted, brief: "It ended early, to make room for another.", stability: development}
        - {id: refused, value: refused, brief: "The agent, as a leader, ignored another agent's subscription, because it has too many.", stability: development}
  - key: murmur.swarm.generation
    type: int
    stability: development
    brief: "The generation of the swarm's leader, which increases when another group becomes the top."
    examples: [2]
  - key: murmur.legacy.kind
    stability: development
    brief: Why an agent is a legacy agent.
    type:
      members:
        - {id: flat, value: flat, brief: "It is still flat, in a swarm that is becoming a tree.", stability: development}
  - key: murmur.legacy.state
    stability: development
    brief: Whether the swarm has legacy agents of a kind.
    type:
      members:
        - {id: present, value: present, brief: It has at least one., stability: development}
        - {id: gone, value: gone, brief: It has none left., stability: development}
  - key: murmur.fact.action
    stability: development
    brief: "What an agent did with facts: the entries with a member's tags, services, load and keys."
    type:
      members:
        - {id: dropped, value: dropped, brief: It removed those of agents that are not in its group., stability: development}
        - {id: rewritten, value: rewritten, brief: "It wrote its own again, because its group may lack them.", stability: development}
  - key: murmur.fact.count
    type: int
    stability: development
    brief: The number of facts that were dropped or rewritten.
    examples: [3]
  - key: murmur.handover.unconfirmed.count
    type: int
    stability: development
    brief: The number of entries that no peer confirmed to a leaving agent.
    examples: [0]
  - key: murmur.owner.count
    type: int
    stability: development
    brief: The number of owners of expiring keys that were declared gone.
    examples: [1]
  - key: murmur.question.id
    type: string
    stability: development
    brief: The question's ID, which is the hash of its text, in hexadecimal.
    examples: ["0d869081279591070cd47dac3062618dbbadc367c409d996f0b86cb59807c452"]
  - key: murmur.question.state
    stability: development
    brief: The state of an open question.
    type:
      members:
        - {id: answering, value: answering, brief: Voters are casting their ballots., stability: development}
        - {id: due, value: due, brief: "A quorum has made the same choice or the deadline has passed, and the voters are agreeing on the result.", stability: development}
  - key: murmur.countersignature.step
    stability: development
    brief: What an agent did with a post-quantum countersignature.
    type:
      members:
        - {id: signed, value: signed, brief: It countersigned a block as a voter., stability: development}
        - {id: verified, value: verified, brief: It collected a valid countersignature., stability: development}
        - {id: rejected, value: rejected, brief: "A voter's key was not the attested one, or its signature was invalid.", stability: development}
  - key: murmur.question.outcome
    stability: development
    brief: The result of a question.
    type:
      members:
        - {id: decided, value: decided, brief: A quorum of voters made the same choice., stability: development}
        - {id: no_quorum, value: no_quorum, brief: The deadline passed before any choice had a quorum., stability: development}
        - {id: cancelled, value: cancelled, brief: Its author cancelled it., stability: development}
  - key: murmur.ledger.shard
    type: int
    stability: development
    brief: The number of a ledger shard, from 0 to 63.
    examples: [0]
  - key: murmur.ledger.index
    type: int
    stability: development
    brief: The index of an entry in a shard's Raft log.
    examples: [4711]
  - key: murmur.ledger.cause
    stability: development
    brief: The kind of trouble (health problem) that an agent reports for the ledger.
    type:
      members:
        - {id: not_founded, value: not_founded, brief: The agent has not founded (bootstrapped) or discovered a ledger yet., stability: development}
        - {id: other_ledger, value: other_ledger, brief: An agent in the swarm belongs to a different ledger., stability: development}
        - {id: no_leader, value: no_leader, brief: "A shard has no leader that the agent can reach.", stability: development}
        - {id: degraded, value: degraded, brief: "A member of a shard does not respond to its leader, or is lagging.", stability: development}
        - {id: storage, value: storage, brief: "A replica cannot write to its disk, or has corrupt files.", stability: development}
        - {id: nearly_full, value: nearly_full, brief: "A shard is at 90 % of its size limit, or is outgrowing the heap.", stability: development}
