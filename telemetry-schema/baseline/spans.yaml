file_format: definition/2
spans:
  - type: murmur.gossip_round.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: A gossip round began.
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
    brief: "Exchanges of digests, seen by the agent that opened them: one that was answered, or all of a round that were not."
    name: {note: "exchange"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.exchange.outcome
        requirement_level: required
      - ref: murmur.peer.id
        requirement_level:
          conditionally_required: If the peer answered.
      - ref: murmur.exchange.id
        requirement_level:
          conditionally_required: If the peer answered.
      - ref: murmur.exchange.count
        requirement_level: recommended
      - ref: error.type
        requirement_level:
          conditionally_required: If no peer answered.
  - type: murmur.exchange.server
    kind: server
    stability: development
    requirement_level: recommended
    brief: An exchange of digests, seen by the agent that was asked; a child of the asker's span.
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
    brief: A descent of the Merkle tries began.
    name: {note: "repair"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
  - type: murmur.create.producer
    kind: producer
    stability: development
    requirement_level: recommended
    brief: A write of the application, which creates an entry.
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
          conditionally_required: If the write was refused.
  - type: murmur.process.consumer
    kind: consumer
    stability: development
    requirement_level: recommended
    brief: "A received entry was judged, and merged if it was news; a child of the span that created it, and linked to it."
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
    brief: "A datagram arrived that is not of this protocol, or a message of the hierarchy that was refused."
    name: {note: "receive"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level: required
      - ref: murmur.message.family
        requirement_level:
          conditionally_required: If a message was refused.
      - ref: murmur.peer.id
        requirement_level:
          conditionally_required: If a message was refused.
  - type: murmur.throttle.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: A datagram was left unsent to keep the agent's bound.
    name: {note: "throttle"}
    entity_associations: [murmur.agent]
  - type: murmur.fetch.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: The agent asked other members for a content.
    name: {note: "fetch"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.content.fetch.outcome
        requirement_level: required
      - ref: murmur.content.hash
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If nobody gave it.
  - type: murmur.probe.client
    kind: client
    stability: development
    requirement_level: recommended
    brief: "A probe of the failure detector, with its indirect probes."
    name: {note: "probe"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.probe.outcome
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If nobody answered.
  - type: murmur.change.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The agent changed, or what it believes of others.
    name: {note: "change {murmur.change.type}"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.change.type
        requirement_level: required
        sampling_relevant: true
      - ref: murmur.peer.id
        requirement_level:
          conditionally_required: If the change is about another agent.
      - ref: murmur.peer.name
        requirement_level: recommended
      - ref: murmur.agent.state
        requirement_level:
          conditionally_required: If the change is of the lifecycle.
      - ref: murmur.member.state
        requirement_level:
          conditionally_required: If the change is of a member.
      - ref: murmur.member.previous_state
        requirement_level:
          conditionally_required: If the member was known before.
      - ref: murmur.agent.incarnation
        requirement_level:
          conditionally_required: If the change is a refutation.
      - ref: murmur.twin.state
        requirement_level:
          conditionally_required: If the change is of the identity.
      - ref: murmur.agent.awareness.score
        requirement_level:
          conditionally_required: If the change is of awareness.
      - ref: murmur.clock.change
        requirement_level:
          conditionally_required: If the change is of the clock.
      - ref: murmur.state.tombstone.count
        requirement_level:
          conditionally_required: If the change is a collection.
      - ref: murmur.group.id
        requirement_level:
          conditionally_required: If the change is of the tree.
      - ref: murmur.group.level
        requirement_level:
          conditionally_required: If the change is of the tree.
      - ref: murmur.group.previous_id
        requirement_level:
          conditionally_required: If there was a group before.
      - ref: murmur.group.size
        requirement_level:
          conditionally_required: If the change is a division.
      - ref: murmur.election.term
        requirement_level:
          conditionally_required: If the change is of leadership.
      - ref: murmur.leader.resignation.reason
        requirement_level:
          conditionally_required: If the change is of leadership.
  - type: murmur.election.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: "An election that the agent won, from its candidacy."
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
    brief: "Updates on their way along the tree, as one agent carried, announced or abandoned them."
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
    brief: The agent asked how many there are.
    name: {note: "count"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.count.outcome
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If nobody answered.
  - type: murmur.vote.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: The agent answered a question; a child of the span in which it learnt of the question.
    name: {note: "vote"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.question.id
        requirement_level: required
  - type: murmur.decision.internal
    kind: internal
    stability: development
    requirement_level: recommended
    brief: "A question was open, from when the agent learnt of it to when it learnt of its result; a child of the span in which it learnt of the question."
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
    brief: "The leader of a shard brought a request to a quorum; a child of the request's span."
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
    brief: "A replica of a shard applied a request; a child of the request's span."
    name: {note: "apply"}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.index
        requirement_level: required
      - ref: murmur.ledger.shard
        requirement_level: required
