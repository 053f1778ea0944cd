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
    brief: The validation of a received entry, and its merge if it is new; a child of the span that created the entry, and linked to it.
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
          conditionally_required: If the entry was applied.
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
    brief: A fetch of a large value from other members.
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
  - type: murmur.election.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: An election that the agent won, from the start of its candidacy.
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
    brief: "One agent's step in multicasting updates through the tree: it forwarded, announced or abandoned them."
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
  - type: murmur.vote.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The agent's vote on a question; a child of the span in which it learned of the question.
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
