file_format: definition/2
metrics:
  - name: murmur.network.datagrams
    stability: development
    requirement_level: recommended
    brief: Number of datagrams sent or received.
    instrument: counter
    unit: "{datagram}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [network.io.direction]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: network.io.direction
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the datagram was not sent or was dropped before it was read.
        examples: ["unknown_key", "replayed"]
  - name: murmur.network.io
    stability: development
    requirement_level: recommended
    brief: Bytes of the datagrams sent or received.
    instrument: counter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [network.io.direction]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: network.io.direction
        requirement_level: required
  - name: murmur.network.throttles
    stability: development
    requirement_level: recommended
    brief: Number of datagrams left unsent to keep the agent's bound.
    instrument: counter
    unit: "{datagram}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.wire.refusals
    stability: development
    requirement_level: recommended
    brief: Number of received datagrams that are not of this protocol.
    instrument: counter
    unit: "{datagram}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level: required
        examples: ["truncated", "version"]
  - name: murmur.gossip.rounds
    stability: development
    requirement_level: recommended
    brief: Number of gossip rounds begun.
    instrument: counter
    unit: "{round}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.gossip.contacts
    stability: development
    requirement_level: recommended
    brief: Number of peers contacted in gossip rounds.
    instrument: counter
    unit: "{contact}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.gossip.news
    stability: development
    requirement_level: recommended
    brief: Number of entries passed on in gossip rounds.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.gossip.exchanges
    stability: development
    requirement_level: recommended
    brief: Number of exchanges that the agent opened.
    instrument: counter
    unit: "{exchange}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.exchange.outcome]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.exchange.outcome
        requirement_level: required
  - name: murmur.gossip.exchange.duration
    stability: development
    requirement_level: recommended
    brief: Duration of the exchanges that the agent opened, from its digest to the peer's answer.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.exchange.agreement
        requirement_level: required
  - name: murmur.gossip.answers
    stability: development
    requirement_level: recommended
    brief: Number of exchanges that the agent answered.
    instrument: counter
    unit: "{exchange}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.exchange.agreement
        requirement_level: required
  - name: murmur.gossip.repairs
    stability: development
    requirement_level: recommended
    brief: Number of descents of the Merkle tries begun to find what differs from a peer.
    instrument: counter
    unit: "{repair}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.gossip.propagation.delay
    stability: development
    requirement_level: recommended
    brief: Time from the writing of an entry, by its version, to its application at this agent.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {bounds: [0.1, 1, 10, 60]}}}
    entity_associations: [murmur.agent]
  - name: murmur.gossip.propagation.hops
    stability: development
    requirement_level: recommended
    brief: Number of agents that an applied entry passed since its writer.
    instrument: histogram
    unit: "{hop}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.state.writes
    stability: development
    requirement_level: recommended
    brief: Number of writes asked for by the agent's application.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level:
          conditionally_required: If the write was refused.
        examples: ["busy", "value_size"]
  - name: murmur.state.merges
    stability: development
    requirement_level: recommended
    brief: Number of received entries.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.state.merge.outcome], only: [forged, full]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.state.merge.outcome
        requirement_level: required
  - name: murmur.state.collections
    stability: development
    requirement_level: recommended
    brief: Number of collections of tombstones.
    instrument: counter
    unit: "{collection}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.state.collected
    stability: development
    requirement_level: recommended
    brief: Number of tombstones dropped.
    instrument: counter
    unit: "{tombstone}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.state.size
    stability: development
    requirement_level: recommended
    brief: Number of entries in the replicated state, tombstones included.
    instrument: updowncounter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.state.usage
    stability: development
    requirement_level: recommended
    brief: Bytes of the entries in the replicated state.
    instrument: updowncounter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.content.fetches
    stability: development
    requirement_level: recommended
    brief: Number of contents that the agent asked for and received or gave up on.
    instrument: counter
    unit: "{content}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.content.fetch.outcome
        requirement_level: required
  - name: murmur.content.io
    stability: development
    requirement_level: recommended
    brief: Bytes of the contents fetched.
    instrument: counter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.probe.duration
    stability: development
    requirement_level: recommended
    brief: Duration of the probes of the failure detector.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.probe.outcome
        requirement_level: required
  - name: murmur.probes
    stability: development
    requirement_level: recommended
    brief: Number of probes of the failure detector that are over.
    instrument: counter
    unit: "{probe}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.probe.outcome
        requirement_level: required
  - name: murmur.membership.size
    stability: development
    requirement_level: recommended
    brief: Number of members that the agent knows, itself included.
    instrument: updowncounter
    unit: "{member}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.member.state, murmur.group.id]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.member.state
        requirement_level: required
      - ref: murmur.group.id
        requirement_level: opt_in
  - name: murmur.member.dead
    stability: development
    requirement_level: recommended
    brief: "Each dead member, told by its group's leader and by the three live members with the least ids; at most ten."
    instrument: gauge
    unit: "{member}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.peer.id, murmur.peer.name, murmur.peer.zone]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.peer.name
        requirement_level: required
      - ref: murmur.peer.zone
        requirement_level: required
  - name: murmur.membership.changes
    stability: development
    requirement_level: recommended
    brief: Number of changes in what is believed of members.
    instrument: counter
    unit: "{change}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.member.state
        requirement_level: required
  - name: murmur.membership.removals
    stability: development
    requirement_level: recommended
    brief: Number of members forgotten after they had been gone for long.
    instrument: counter
    unit: "{member}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.membership.refutations
    stability: development
    requirement_level: recommended
    brief: Number of claims against the agent that it refuted.
    instrument: counter
    unit: "{refutation}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.twins
    stability: development
    requirement_level: recommended
    brief: "Number of times that another agent was noticed to speak with the agent's key."
    instrument: counter
    unit: "{agent}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.transitions
    stability: development
    requirement_level: recommended
    brief: Number of changes of the stage of the agent's life.
    instrument: counter
    unit: "{transition}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.agent.state
        requirement_level: required
  - name: murmur.agent.awareness.changes
    stability: development
    requirement_level: recommended
    brief: Number of changes in how slow the agent finds itself.
    instrument: counter
    unit: "{change}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.awareness.score
    stability: development
    requirement_level: recommended
    brief: How slow the agent finds itself, 0 being healthy.
    instrument: gauge
    unit: "{step}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.troubles
    stability: development
    requirement_level: recommended
    brief: Whether the agent is in a trouble, 1, or not, 0; every kind of trouble is told from the start.
    instrument: gauge
    unit: "{trouble}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.agent.trouble]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.agent.trouble
        requirement_level: required
  - name: murmur.clock.changes
    stability: development
    requirement_level: recommended
    brief: "Number of times that the agent's machine slept, its clock was set, or was found to differ from others or to agree again."
    instrument: counter
    unit: "{change}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.clock.change
        requirement_level: required
  - name: murmur.clock.difference
    stability: development
    requirement_level: recommended
    brief: "How far the agent's clock is ahead of those of the other members, or behind if negative; 0 while it is near them."
    instrument: gauge
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.election.steps
    stability: development
    requirement_level: recommended
    brief: Number of steps in elections that the agent took or learnt of.
    instrument: counter
    unit: "{step}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.election.step
        requirement_level: required
  - name: murmur.election.duration
    stability: development
    requirement_level: recommended
    brief: "Duration of the elections that the agent won, from its candidacy."
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.level
        requirement_level: required
  - name: murmur.group.leaders
    stability: development
    requirement_level: recommended
    brief: "Number of leaders with a valid lease that the agent knows in its group, 0 or 1."
    instrument: gauge
    unit: "{leader}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.group.id]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
  - name: murmur.leader.term
    stability: development
    requirement_level: recommended
    brief: The term in which the agent leads a group; told only while it does.
    instrument: gauge
    unit: "{term}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.group.id, murmur.group.level]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
  - name: murmur.leader.resignations
    stability: development
    requirement_level: recommended
    brief: Number of times that the agent stepped down as a leader.
    instrument: counter
    unit: "{resignation}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.leader.resignation.reason
        requirement_level: recommended
  - name: murmur.hierarchy.changes
    stability: development
    requirement_level: recommended
    brief: Number of changes of the tree that the agent made or learnt of.
    instrument: counter
    unit: "{change}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.hierarchy.change
        requirement_level: required
  - name: murmur.hierarchy.refusals
    stability: development
    requirement_level: recommended
    brief: Number of received messages of the hierarchy that changed nothing.
    instrument: counter
    unit: "{message}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.message.family
        requirement_level: required
      - ref: error.type
        requirement_level: required
        examples: ["stranger", "stale_term"]
  - name: murmur.hierarchy.counts
    stability: development
    requirement_level: recommended
    brief: Number of times that the agent had the swarm counted.
    instrument: counter
    unit: "{count}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.count.outcome
        requirement_level: required
  - name: murmur.multicast.jobs
    stability: development
    requirement_level: recommended
    brief: Number of received datagrams that have the agent carry entries on.
    instrument: counter
    unit: "{datagram}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.multicast.entries
    stability: development
    requirement_level: recommended
    brief: Number of entries that the agent was to carry on.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.multicast.abandonments
    stability: development
    requirement_level: recommended
    brief: Number of entries given up on for one receiver since nobody answered or there was no room.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.multicast.announcements
    stability: development
    requirement_level: recommended
    brief: Number of offers of new entries to mates.
    instrument: counter
    unit: "{offer}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.trace.contexts
    stability: development
    requirement_level: recommended
    brief: Number of trace contexts that came with an entry that was news or with a write.
    instrument: counter
    unit: "{context}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.trace.context.outcome
        requirement_level: required
  - name: murmur.question.open
    stability: development
    requirement_level: recommended
    brief: Number of questions without a result that the agent knows.
    instrument: gauge
    unit: "{question}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.question.state]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.question.state
        requirement_level: required
  - name: murmur.question.results
    stability: development
    requirement_level: recommended
    brief: Number of questions that ended.
    instrument: counter
    unit: "{question}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.question.outcome]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.question.outcome
        requirement_level: required
  - name: murmur.question.votes
    stability: development
    requirement_level: recommended
    brief: Number of questions that the agent answered as a voter.
    instrument: counter
    unit: "{question}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.decision.failed_rounds
    stability: development
    requirement_level: recommended
    brief: "Number of rounds in which the voters did not agree, as far as the agent took part."
    instrument: counter
    unit: "{round}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.decision.duration
    stability: development
    requirement_level: recommended
    brief: "Duration of the agreements on a block of results, from the voter's first step."
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
  - name: murmur.decision.contradictions
    stability: development
    requirement_level: recommended
    brief: "Number of times that a voter was found to have signed two things that exclude each other."
    instrument: counter
    unit: "{contradiction}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.decision.refusals
    stability: development
    requirement_level: recommended
    brief: Number of received messages about decisions that changed nothing.
    instrument: counter
    unit: "{message}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level: required
        examples: ["malformed", "forged"]
  - name: murmur.service.instances
    stability: development
    requirement_level: recommended
    brief: Number of services beside the agent; only told if it has any.
    instrument: gauge
    unit: "{service}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.service.health]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.service.health
        requirement_level: required
  - name: murmur.handler.runs
    stability: development
    requirement_level: recommended
    brief: Number of commands that the agent's handlers were to run; only told if it has handlers.
    instrument: counter
    unit: "{run}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.handler.outcome]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.handler.outcome
        requirement_level: required
  - name: murmur.dns.answers
    stability: development
    requirement_level: recommended
    brief: Number of questions of DNS that the agent answered; only told if `dns.bind` is set.
    instrument: counter
    unit: "{answer}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.dns.outcome]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.dns.outcome
        requirement_level: required
  - name: murmur.swarm.patterns
    stability: development
    requirement_level: recommended
    brief: Number of patterns that agents of the swarm make together, as the agent sees it; only told of kinds that there are.
    instrument: gauge
    unit: "{pattern}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.pattern.kind]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.pattern.kind
        requirement_level: required
  - name: murmur.passport.remaining
    stability: development
    requirement_level: recommended
    brief: "For how long the agent still has a passport, or 0 if it has none that is valid; only told if `security.passport` is set."
    instrument: gauge
    unit: "s"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.epoch.voters
    stability: development
    requirement_level: recommended
    brief: Number of voters.
    instrument: gauge
    unit: "{voter}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.voter
    stability: development
    requirement_level: recommended
    brief: "Whether the agent is a voter, 1, or not, 0."
    instrument: gauge
    unit: "{voter}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.ledger.leader
    stability: development
    requirement_level: recommended
    brief: "Whether the agent leads the shard, 1, or only holds a replica, 0."
    instrument: gauge
    unit: "{leader}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.term
    stability: development
    requirement_level: recommended
    brief: "The Raft term of the agent's replica."
    instrument: gauge
    unit: "{term}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.commit.index
    stability: development
    requirement_level: recommended
    brief: "The last entry of the log that the replica knows to be committed."
    instrument: gauge
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.applied.index
    stability: development
    requirement_level: recommended
    brief: "The last entry of the log that the replica has applied."
    instrument: gauge
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.usage
    stability: development
    requirement_level: recommended
    brief: "Bytes that the replica holds."
    instrument: gauge
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.snapshot.size
    stability: development
    requirement_level: recommended
    brief: "Size of the replica's last snapshot."
    instrument: gauge
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.sessions
    stability: development
    requirement_level: recommended
    brief: "Number of open sessions that the replica holds."
    instrument: gauge
    unit: "{session}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.open_transactions
    stability: development
    requirement_level: recommended
    brief: "Number of transactions across shards that have not ended at the replica."
    instrument: gauge
    unit: "{transaction}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.troubles
    stability: development
    requirement_level: recommended
    brief: "Whether the agent's ledger is in a trouble, 1, or not, 0."
    instrument: gauge
    unit: "{trouble}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.cause]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.cause
        requirement_level: required
  - name: murmur.ledger.leader_changes
    stability: development
    requirement_level: recommended
    brief: "Number of new leaders that the replica learnt of."
    instrument: counter
    unit: "{change}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.moves
    stability: development
    requirement_level: recommended
    brief: "Number of replicas that the agent, as the leader, gave to another agent."
    instrument: counter
    unit: "{replica}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.commit.duration
    stability: development
    requirement_level: recommended
    brief: "Duration of the replication of a batch, at its leader."
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {by: [murmur.ledger.shard], bounds: [0.001, 0.0025, 0.005, 0.01, 0.025, 0.1, 0.25, 1, 5]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.request.duration
    stability: development
    requirement_level: recommended
    brief: "Duration of requests to the ledger at the agent that was asked, except those that take a lock."
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {by: [error.type], bounds: [0.001, 0.0025, 0.005, 0.01, 0.025, 0.1, 0.25, 1, 5]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level:
          conditionally_required: If the request failed.
        examples: ["unavailable", "outcome_unknown"]
