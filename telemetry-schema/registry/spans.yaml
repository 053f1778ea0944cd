file_format: definition/2
spans:
  - type: murmur.gossip_round.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The start of a gossip round.
    name: {note: "gossip round"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.gossip.contact.count
        requirement_level: required
        sampling_relevant: true
      - ref: murmur.gossip.entry.count
        requirement_level: required
  - type: murmur.exchange.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: A digest exchange at its initiator. The unanswered exchanges of a round share one span.
    name: {note: "exchange"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.exchange.outcome
        requirement_level: required
      - ref: murmur.peer.id
        requirement_level:
          conditionally_required: If the peer responded.
      - ref: murmur.exchange.id
        requirement_level:
          conditionally_required: If the peer responded.
      - ref: murmur.exchange.count
        requirement_level: recommended
      - ref: error.type
        requirement_level:
          conditionally_required: If no peer responded.
  - type: murmur.exchange.server
    kind: server
    stability: development
    requirement_level: recommended
    brief: A digest exchange at the responder; a child of the initiator's span.
    name: {note: "exchange"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.exchange.agreement
        requirement_level: required
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.exchange.id
        requirement_level: required
  - type: murmur.repair.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The start of an anti-entropy repair, which compares Merkle tries with a peer.
    name: {note: "repair"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
  - type: murmur.create.producer
    kind: producer
    stability: development
    requirement_level: recommended
    brief: An application's write, which creates an entry.
    name: {note: "create"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.entry.key
        requirement_level:
          conditionally_required: If the entry was written, and has a name.
      - ref: murmur.entry.scope
        requirement_level:
          conditionally_required: If the entry was written, and its scope is not the swarm.
      - ref: murmur.entry.owner.id
        requirement_level:
          conditionally_required: If the entry was written.
      - ref: murmur.entry.version
        requirement_level:
          conditionally_required: If the entry was written.
      - ref: error.type
        requirement_level:
          conditionally_required: If the write was rejected.
  - type: murmur.process.consumer
    kind: consumer
    stability: development
    requirement_level: recommended
    brief: The validation of a received entry, and its merge if it is new; a child of the span that created the entry or passed its context on, and linked to it.
    name: {note: "process"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.state.merge.outcome
        requirement_level: required
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.entry.owner.id
        requirement_level: required
      - ref: murmur.entry.version
        requirement_level: required
      - ref: murmur.gossip.hop.count
        requirement_level:
          conditionally_required: If the entry was applied, and its path is known.
      - ref: murmur.entry.delay
        requirement_level:
          conditionally_required: If the entry was applied.
  - type: murmur.receive.consumer
    kind: consumer
    stability: development
    requirement_level: recommended
    brief: The rejection of an invalid datagram or of a tree protocol message.
    name: {note: "receive"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level: required
      - ref: murmur.message.family
        requirement_level:
          conditionally_required: If a message was rejected.
      - ref: murmur.peer.id
        requirement_level:
          conditionally_required: If a message was rejected.
  - type: murmur.throttle.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: A datagram held back by the agent's rate limit.
    name: {note: "throttle"}
    entity_associations: [murmur.agent]
  - type: murmur.fetch.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: A fetch of a large value from other members; a child of the request that reads it, or else in the trace of its entry.
    name: {note: "fetch"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.content.fetch.outcome
        requirement_level: required
      - ref: murmur.content.hash
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If no peer returned the value.
  - type: murmur.probe.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: A failure detector probe, including its indirect probes.
    name: {note: "probe"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.probe.outcome
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the target did not respond.
  - type: murmur.change.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: A change in the agent or in its view of the swarm.
    name: {note: "change {murmur.change.type}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.change.type
        requirement_level: required
        sampling_relevant: true
      - ref: murmur.peer.id
        requirement_level:
          conditionally_required: If the change concerns another agent.
      - ref: murmur.peer.name
        requirement_level: recommended
      - ref: murmur.agent.state
        requirement_level:
          conditionally_required: If the lifecycle state changed.
      - ref: murmur.member.state
        requirement_level:
          conditionally_required: If a member's state changed.
      - ref: murmur.member.previous_state
        requirement_level:
          conditionally_required: If the member was already known.
      - ref: murmur.agent.incarnation
        requirement_level:
          conditionally_required: If the change is a refutation.
      - ref: error.type
        requirement_level:
          conditionally_required: If the change is a refusal.
      - ref: murmur.twin.state
        requirement_level:
          conditionally_required: If the change concerns a duplicate identity.
      - ref: murmur.agent.awareness.score
        requirement_level:
          conditionally_required: If the local health score changed.
      - ref: murmur.clock.change
        requirement_level:
          conditionally_required: If the change concerns the clock.
      - ref: murmur.state.tombstone.count
        requirement_level:
          conditionally_required: If the change is a collection.
      - ref: murmur.group.id
        requirement_level:
          conditionally_required: If the change concerns the tree.
      - ref: murmur.group.level
        requirement_level:
          conditionally_required: If the change concerns the tree.
      - ref: murmur.group.previous_id
        requirement_level:
          conditionally_required: If there was a previous group.
      - ref: murmur.group.size
        requirement_level:
          conditionally_required: If the change is a division.
      - ref: murmur.election.term
        requirement_level:
          conditionally_required: If the change concerns leadership.
      - ref: murmur.leader.resignation.reason
        requirement_level:
          conditionally_required: If the change concerns leadership.
      - ref: murmur.swarm.generation
        requirement_level:
          conditionally_required: If a generation began.
      - ref: murmur.legacy.kind
        requirement_level:
          conditionally_required: If the change concerns legacy agents.
      - ref: murmur.legacy.state
        requirement_level:
          conditionally_required: If the change concerns legacy agents.
      - ref: murmur.subscription.change
        requirement_level:
          conditionally_required: If the change concerns a subscription.
      - ref: murmur.service.label
        requirement_level:
          conditionally_required: If the subscription is the agent's own.
      - ref: murmur.fact.action
        requirement_level:
          conditionally_required: If the change concerns facts.
      - ref: murmur.fact.count
        requirement_level:
          conditionally_required: If the change concerns facts.
      - ref: murmur.owner.count
        requirement_level:
          conditionally_required: If owners were declared gone.
      - ref: murmur.handover.unconfirmed.count
        requirement_level:
          conditionally_required: If a handover ended.
  - type: murmur.election.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: An election that the agent won, from the start of its candidacy. Each member that follows the winner adds a child.
    name: {note: "election"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.election.term
        requirement_level: required
  - type: murmur.multicast.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: "One agent's step in multicasting updates through the tree: it forwarded, announced or abandoned them. It is in the trace of one of them."
    name: {note: "multicast {murmur.multicast.step}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.multicast.step
        requirement_level: required
      - ref: murmur.gossip.entry.count
        requirement_level: required
      - ref: murmur.gossip.contact.count
        requirement_level:
          conditionally_required: If they were announced.
      - ref: murmur.peer.id
        requirement_level:
          conditionally_required: If they were carried or abandoned.
      - ref: murmur.group.level
        requirement_level:
          conditionally_required: If they were carried.
      - ref: error.type
        requirement_level:
          conditionally_required: If they were abandoned.
  - type: murmur.count.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: A request to count the swarm.
    name: {note: "count"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.count.outcome
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If no leader responded.
  - type: murmur.count.server
    kind: server
    stability: development
    requirement_level: recommended
    brief: "The response to a traced count; a child of the requester's span."
    name: {note: "count"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
  - type: murmur.gather.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: "A question to every group, at the agent that asked it."
    name: {note: "gather {murmur.gather.kind}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.gather.kind
        requirement_level: required
      - ref: murmur.gather.outcome
        requirement_level: required
      - ref: murmur.coverage.agents
        requirement_level: required
      - ref: murmur.coverage.groups
        requirement_level: required
      - ref: murmur.coverage.missing_groups
        requirement_level: required
      - ref: murmur.coverage.missing_agents
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the gather was cut off or throttled or too large.
  - type: murmur.gather_share.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: "The request for one group or unit of a gather, or for some children of a unit, with all retries."
    name: {note: "gather share"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.group.id
        requirement_level:
          conditionally_required: Unless the share is the whole swarm.
      - ref: murmur.gather.child.count
        requirement_level:
          conditionally_required: If the share is some children of a unit.
      - ref: murmur.peer.id
        requirement_level:
          conditionally_required: If an agent was asked.
      - ref: error.type
        requirement_level:
          conditionally_required: If no agent answered.
  - type: murmur.gather.server
    kind: server
    stability: development
    requirement_level: recommended
    brief: "The work on a share of a gather, at the agent that covers it; a child of the request for that share."
    name: {note: "gather {murmur.gather.kind}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.gather.kind
        requirement_level: required
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.coverage.agents
        requirement_level: required
      - ref: murmur.coverage.groups
        requirement_level: required
      - ref: murmur.coverage.missing_groups
        requirement_level: required
  - type: murmur.lookup.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: "A service lookup in the index, from the subscription to its first answer."
    name: {note: "lookup"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.service.label
        requirement_level: required
      - ref: murmur.lookup.outcome
        requirement_level: required
      - ref: murmur.lookup.instance.count
        requirement_level: required
      - ref: murmur.coverage.agents
        requirement_level: required
      - ref: murmur.coverage.groups
        requirement_level: required
      - ref: murmur.coverage.missing_groups
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the top did not respond.
  - type: murmur.lookup.server
    kind: server
    stability: development
    requirement_level: recommended
    brief: "A traced subscription at a leader; a child of the subscriber's span."
    name: {note: "lookup"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
  - type: murmur.check.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: A health check of one of the agent's services.
    name: {note: "check {murmur.check.kind}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.check.kind
        requirement_level: required
      - ref: murmur.service.label
        requirement_level: required
      - ref: murmur.service.health
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the service is unhealthy.
  - type: murmur.handler.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: "A handler's run. For an event or query, a child of the span in which the agent wrote or received it."
    name: {note: "handler {murmur.handler.trigger}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.handler.trigger
        requirement_level: required
      - ref: murmur.handler.outcome
        requirement_level: required
      - ref: murmur.handler.exit_code
        requirement_level:
          conditionally_required: If the command exited.
      - ref: error.type
        requirement_level:
          conditionally_required: If the run failed or was dropped.
  - type: murmur.deliver.producer
    kind: producer
    stability: development
    requirement_level: recommended
    brief: "The time from an entry's arrival until it is passed to one stream; a child of the span in which the agent wrote or received it."
    name: {note: "deliver {murmur.stream.kind}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.stream.kind
        requirement_level: required
  - type: murmur.dns.server
    kind: server
    stability: development
    requirement_level: recommended
    brief: A DNS query. DNS carries no trace context, so it starts a trace.
    name: {note: "dns"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.dns.outcome
        requirement_level: required
      - ref: murmur.dns.name
        requirement_level:
          conditionally_required: If the name is in the agent's domain.
  - type: murmur.query.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: "A query at the agent that sent it; a child of the request's span, and linked to the span that created the query's entry."
    name: {note: "query"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.query.outcome
        requirement_level: required
      - ref: murmur.query.response.count
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If expected responses are missing.
  - type: murmur.query.server
    kind: server
    stability: development
    requirement_level: recommended
    brief: The response to a query; a child of the span in which the agent wrote or received the query.
    name: {note: "query"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.query.responder
        requirement_level: required
  - type: murmur.call.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: "A call at the caller's agent, including the search for a callee; a child of the request's span, or of the application's if it came as a frame."
    name: {note: "call"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.call.outcome
        requirement_level: required
      - ref: murmur.service.label
        requirement_level:
          conditionally_required: If the call names a service.
      - ref: enduser.id
        requirement_level:
          conditionally_required: If the caller is in a team. The value is `TEAM/JOB`.
      - ref: error.type
        requirement_level:
          conditionally_required: If the outcome is not `ok`.
  - type: murmur.call.server
    kind: server
    stability: development
    requirement_level: recommended
    brief: "A call at a callee, from its arrival to the worker's response; a child of the client span, and the parent of the worker's spans."
    name: {note: "call"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.call.outcome
        requirement_level: required
      - ref: murmur.service.label
        requirement_level:
          conditionally_required: If the call names a service.
      - ref: enduser.id
        requirement_level:
          conditionally_required: If the caller is in a team. The value is `TEAM/JOB`.
      - ref: error.type
        requirement_level:
          conditionally_required: If the outcome is not `ok`.
  - type: murmur.keyring.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: "A change of the swarm's keys, including the wait for all agents; a child of the request's span."
    name: {note: "keys {murmur.keyring.step}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.keyring.step
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the change was rejected.
  - type: murmur.vote.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The agent's vote on a question or census; a child of the traced request that cast it, or else of the span in which the agent learned of the question.
    name: {note: "vote"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.question.id
        requirement_level: required
  - type: murmur.decision.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The time from learning of a question to learning of its result; a child of the span in which the agent learned of the question.
    name: {note: "decision"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.question.id
        requirement_level: required
      - ref: murmur.question.outcome
        requirement_level: required
  - type: murmur.census.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: "The time from learning of a census until it closes; a child of the span in which the agent learned of it."
    name: {note: "census"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.question.id
        requirement_level: required
      - ref: murmur.census.outcome
        requirement_level: required
  - type: murmur.ledger.replicate.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The replication of a request to a quorum by the shard's leader; a child of the request's span.
    name: {note: "replicate"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.index
        requirement_level: required
      - ref: murmur.ledger.shard
        requirement_level: required
  - type: murmur.ledger.apply.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The application of a request at a replica; a child of the request's span.
    name: {note: "apply"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.index
        requirement_level: required
      - ref: murmur.ledger.shard
        requirement_level: required
  - type: murmur.ledger.administer.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: The calls to the ledger's shards for a step of a backup, a restore, an erasure or a snapshot; a child of the request's span.
    name: {note: "administer"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level:
          conditionally_required: If the step failed.
  - type: murmur.lock.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: An operation on a lock or semaphore of the ledger; a child of the request's span.
    name: {note: "lock {murmur.lock.operation}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.lock.operation
        requirement_level: required
      - ref: murmur.lock.outcome
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the request failed.
