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
          conditionally_required: If the datagram was not sent, or was dropped before it was read.
        examples: ["unknown_key", "replayed"]
  - name: murmur.network.io
    stability: development
    requirement_level: recommended
    brief: Number of bytes sent or received in datagrams.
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
    brief: Number of datagrams held back by the agent's rate limit.
    instrument: counter
    unit: "{datagram}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.wire.refusals
    stability: development
    requirement_level: recommended
    brief: Number of received datagrams rejected as malformed or of an unsupported protocol version.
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
    brief: Number of gossip rounds started.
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
    brief: Number of entries forwarded in gossip rounds.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.gossip.exchanges
    stability: development
    requirement_level: recommended
    brief: Number of digest exchanges that the agent initiated.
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
    brief: Duration of the exchanges that the agent initiated, from sending the digest to receiving the response.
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
    brief: Number of digest exchanges that the agent responded to.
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
    brief: Number of anti-entropy repairs started; each compares Merkle tries with a peer.
    instrument: counter
    unit: "{repair}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.gossip.propagation.delay
    stability: development
    requirement_level: recommended
    brief: Time from an entry's version timestamp until this agent applied it. Excludes the entries that it catches up on after its start, or in a new group.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {bounds: [0.1, 1, 10, 60]}}}
    entity_associations: [murmur.agent]
  - name: murmur.gossip.propagation.hops
    stability: development
    requirement_level: recommended
    brief: Number of hops that an applied entry travelled from its writer. Excludes repaired entries, whose path is unknown.
    instrument: histogram
    unit: "{hop}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.state.writes
    stability: development
    requirement_level: recommended
    brief: Number of entries that the agent's application wrote, and of rejected writes. Excludes entries with reserved names, such as events, services, votes and expiry records.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level:
          conditionally_required: If the write was rejected.
        examples: ["busy", "value_size"]
  - name: murmur.state.merges
    stability: development
    requirement_level: recommended
    brief: Number of entries received from peers.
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
    brief: Number of tombstone collections.
    instrument: counter
    unit: "{collection}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.state.collected
    stability: development
    requirement_level: recommended
    brief: Number of tombstones collected.
    instrument: counter
    unit: "{tombstone}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.state.rescued
    stability: development
    requirement_level: recommended
    brief: Number of old values that the agent kept after an absence, because the swarm never had them.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.state.discarded
    stability: development
    requirement_level: recommended
    brief: Number of old values that the agent dropped after an absence, because they count as deleted.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.state.horizon
    stability: development
    requirement_level: recommended
    brief: How long an agent may now be away and still find the tombstones that it missed.
    instrument: gauge
    unit: "s"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.state.size
    stability: development
    requirement_level: recommended
    brief: Number of entries in the replicated state, including tombstones.
    instrument: updowncounter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.state.usage
    stability: development
    requirement_level: recommended
    brief: Total size of the entries in the replicated state.
    instrument: updowncounter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.state.limit
    stability: development
    requirement_level: recommended
    brief: The size of entries at which the agent rejects writes. Each entry counts as its size plus 256 bytes.
    instrument: updowncounter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.state.utilization
    stability: development
    requirement_level: recommended
    brief: The fraction that entries take of the tightest limit on the agent's writes. Other agents' writes can raise it above 1.
    instrument: gauge
    unit: "{limit}"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.state.lag
    stability: development
    requirement_level: recommended
    brief: Time that the other agents take to apply the agent's writes, or 0 unless it has just written many.
    instrument: gauge
    unit: s
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.content.missing
    stability: development
    requirement_level: recommended
    brief: Number of large values that the agent should store and lacks, including those that it is fetching.
    instrument: updowncounter
    unit: "{content}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.content.fetches
    stability: development
    requirement_level: recommended
    brief: Number of finished fetches of large values, successful or not.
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
    brief: Total size of the large values fetched.
    instrument: counter
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.probe.duration
    stability: development
    requirement_level: recommended
    brief: Duration of failure detector probes.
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
    brief: Number of completed failure detector probes.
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
    brief: Number of members known to the agent, including itself.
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
    brief: One series per dead member, up to ten. Reported by the group's leader and by the three live members with the lowest IDs.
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
  - name: murmur.member.faulty
    stability: development
    requirement_level: recommended
    brief: One series for each member that has provably broken the protocol within the last hour, up to three. Needs envelope version 3.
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
  - name: murmur.rollup.agents
    stability: development
    requirement_level: recommended
    brief: "The number of agents whose counters and histograms this one exports, including itself. Only with `telemetry.rollup`."
    instrument: gauge
    unit: "{agent}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: []}}}
    entity_associations: [murmur.agent]
  - name: murmur.rollup.worst
    stability: development
    requirement_level: recommended
    brief: "For each measure, the five worst of the agents that this one exports for. Only with `telemetry.rollup`."
    instrument: gauge
    unit: "{value}"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {by: [murmur.rollup.measure, murmur.peer.id, murmur.peer.name, murmur.peer.zone]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.rollup.measure
        requirement_level: required
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.peer.name
        requirement_level: required
      - ref: murmur.peer.zone
        requirement_level: required
  - name: murmur.trust.refusals
    stability: development
    requirement_level: recommended
    brief: "Number of messages and claims refused because their sender is not admitted, or did not prove them. In the basic set, a series appears with its first refusal."
    instrument: counter
    unit: "{refusal}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [error.type]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level: required
        examples: ["impersonation", "revoked"]
  - name: murmur.membership.changes
    stability: development
    requirement_level: recommended
    brief: Number of member state changes.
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
    brief: Number of dead or departed members removed from the roster.
    instrument: counter
    unit: "{member}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.membership.refutations
    stability: development
    requirement_level: recommended
    brief: Number of times the agent refuted a report that it was suspect or dead.
    instrument: counter
    unit: "{refutation}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.twins
    stability: development
    requirement_level: recommended
    brief: Number of times the agent detected another agent with its identity key.
    instrument: counter
    unit: "{agent}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.transitions
    stability: development
    requirement_level: recommended
    brief: Number of changes of the agent's lifecycle state.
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
    brief: Number of changes of the agent's local health score.
    instrument: counter
    unit: "{change}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.awareness.score
    stability: development
    requirement_level: recommended
    brief: The agent's local health score; 0 is healthy, higher is slower.
    instrument: gauge
    unit: "{step}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.troubles
    stability: development
    requirement_level: recommended
    brief: Whether the agent has the trouble (health problem), as 1 or 0. Reported from startup, except where the trouble states otherwise.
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
    brief: "Number of clock events: the machine was suspended, the clock was stepped, or the skew left or re-entered its limit."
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
    brief: Clock skew from the other members, positive if the agent is ahead; 0 while the skew is within the limit.
    instrument: gauge
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.election.steps
    stability: development
    requirement_level: recommended
    brief: Number of election steps that the agent took or observed.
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
    brief: Duration of the elections that the agent won, from the start of its candidacy.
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
    brief: Whether the agent knows a leader of its group with a valid lease, as 1 or 0.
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
    brief: The term in which the agent leads a group. Reported only while it is the leader.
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
    brief: Number of times the agent stepped down as a leader.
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
    brief: Number of changes to the tree that the agent made or observed.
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
    brief: Number of received tree protocol messages that were rejected or ignored.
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
    brief: Number of swarm counts that the agent requested.
    instrument: counter
    unit: "{count}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.count.outcome
        requirement_level: required
  - name: murmur.hierarchy.lost_groups
    stability: development
    requirement_level: recommended
    brief: Number of lost groups and units in the whole swarm. Reported only while there are any.
    instrument: gauge
    unit: "{group}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.swarm.legacy
    stability: development
    requirement_level: recommended
    brief: "One series, with the value 1, for each kind of legacy agent that the swarm has."
    instrument: gauge
    unit: "{kind}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.legacy.kind]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.legacy.kind
        requirement_level: required
  - name: murmur.gathers
    stability: development
    requirement_level: recommended
    brief: "Number of gathers that the agent started. In the basic set, a series appears with its first gather."
    instrument: counter
    unit: "{gather}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.gather.outcome]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.gather.outcome
        requirement_level: required
  - name: murmur.gather.duration
    stability: development
    requirement_level: recommended
    brief: Duration of the gathers that the agent started.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.gather.kind
        requirement_level: required
  - name: murmur.lookups
    stability: development
    requirement_level: recommended
    brief: "Number of service lookups that went to the index, each of which starts a subscription."
    instrument: counter
    unit: "{lookup}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.lookup.outcome
        requirement_level: required
  - name: murmur.lookup.duration
    stability: development
    requirement_level: recommended
    brief: Time from subscribing to a service until the index's first answer.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
  - name: murmur.subscription.changes
    stability: development
    requirement_level: recommended
    brief: "Number of changes of subscriptions to services, after their first answer."
    instrument: counter
    unit: "{change}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.subscription.change
        requirement_level: required
  - name: murmur.facts
    stability: development
    requirement_level: recommended
    brief: Number of facts that the agent dropped or rewrote.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.fact.action
        requirement_level: required
  - name: murmur.handover.unconfirmed
    stability: development
    requirement_level: recommended
    brief: Number of entries that the agent left at risk when its handover failed.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.owner.expirations
    stability: development
    requirement_level: recommended
    brief: Number of owners of expiring keys that the agent declared gone for the whole swarm.
    instrument: counter
    unit: "{agent}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.multicast.jobs
    stability: development
    requirement_level: recommended
    brief: Number of received datagrams with entries for the agent to forward.
    instrument: counter
    unit: "{datagram}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.multicast.entries
    stability: development
    requirement_level: recommended
    brief: Number of entries that the agent received to forward.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.multicast.abandonments
    stability: development
    requirement_level: recommended
    brief: Number of entries abandoned for a receiver, because it did not respond or the queue was full.
    instrument: counter
    unit: "{entry}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.multicast.announcements
    stability: development
    requirement_level: recommended
    brief: Number of announcements of new entries to group members.
    instrument: counter
    unit: "{offer}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.trace.contexts
    stability: development
    requirement_level: recommended
    brief: Number of trace contexts that arrived with a new entry or a write.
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
    brief: Number of open questions known to the agent.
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
    brief: Number of questions closed.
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
    brief: Number of questions on which the agent voted.
    instrument: counter
    unit: "{question}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
  - name: murmur.decision.failed_rounds
    stability: development
    requirement_level: recommended
    brief: Number of consensus rounds that the agent took part in and that ended without agreement.
    instrument: counter
    unit: "{round}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.decision.countersignatures
    stability: development
    requirement_level: recommended
    brief: Number of post-quantum countersignatures that the agent made or checked.
    instrument: counter
    unit: "{signature}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.countersignature.step]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.countersignature.step
        requirement_level: required
  - name: murmur.decision.duration
    stability: development
    requirement_level: recommended
    brief: Duration of consensus on a block of results, from the voter's first step.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
  - name: murmur.decision.contradictions
    stability: development
    requirement_level: recommended
    brief: Number of equivocations detected, in which a voter signed two conflicting messages.
    instrument: counter
    unit: "{contradiction}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.decision.refusals
    stability: development
    requirement_level: recommended
    brief: Number of received voting messages that were rejected or ignored.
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
    brief: Number of services registered with the agent. Reported only if it has any.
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
    brief: Number of handler commands triggered. Reported only if the agent has handlers.
    instrument: counter
    unit: "{run}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.handler.outcome]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.handler.outcome
        requirement_level: required
  - name: murmur.handler.duration
    stability: development
    requirement_level: recommended
    brief: "Duration of handlers' commands, excluding their time in the queue."
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.handler.trigger
        requirement_level: required
  - name: murmur.check.duration
    stability: development
    requirement_level: recommended
    brief: Duration of the health checks of the agent's services.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.check.kind
        requirement_level: required
      - ref: murmur.service.health
        requirement_level: required
  - name: murmur.query.duration
    stability: development
    requirement_level: recommended
    brief: "Duration of the queries that the agent sent, until the last response or the timeout."
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.query.outcome
        requirement_level: required
  - name: murmur.query.response.duration
    stability: development
    requirement_level: recommended
    brief: Time from receiving a query to responding to it.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.query.responder
        requirement_level: required
  - name: murmur.call.duration
    stability: development
    requirement_level: recommended
    brief: "Duration of the calls that the agent's applications made or served. A call counts once at its caller, and at each callee that it tried."
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.call.side
        requirement_level: required
      - ref: murmur.call.outcome
        requirement_level: required
  - name: murmur.team.jobs
    stability: development
    requirement_level: recommended
    brief: "The number of a team's jobs that are connected to this gateway."
    instrument: gauge
    unit: "{job}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.team.name]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.team.name
        requirement_level: required
  - name: murmur.team.usage
    stability: development
    requirement_level: recommended
    brief: "What a team has stored in the whole swarm. Each gateway reports it, unless it cannot measure it."
    instrument: gauge
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.team.name, murmur.team.store]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.team.name
        requirement_level: required
      - ref: murmur.team.store
        requirement_level: required
  - name: murmur.team.quota
    stability: development
    requirement_level: recommended
    brief: "What a team may store in gossip, and again in the ledger. Each gateway reports it."
    instrument: gauge
    unit: "By"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.team.name]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.team.name
        requirement_level: required
  - name: murmur.team.requests
    stability: development
    requirement_level: recommended
    brief: "Number of a team's requests at this gateway."
    instrument: counter
    unit: "{request}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.team.name]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.team.name
        requirement_level: required
  - name: murmur.team.refusals
    stability: development
    requirement_level: recommended
    brief: "Number of a team's requests that this gateway refused because of the team's limits."
    instrument: counter
    unit: "{request}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.team.name]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.team.name
        requirement_level: required
  - name: murmur.lock.duration
    stability: development
    requirement_level: recommended
    brief: "Duration of operations on locks, including the wait for other holders."
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.lock.operation
        requirement_level: required
      - ref: murmur.lock.outcome
        requirement_level: required
  - name: murmur.keyring.change.duration
    stability: development
    requirement_level: recommended
    brief: Duration of the changes of the swarm's keys that were requested at the agent.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.keyring.step
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the change was rejected.
  - name: murmur.aggregate.duration
    stability: development
    requirement_level: recommended
    brief: Duration of the operations on aggregates that were requested at the agent.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.aggregate.operation
        requirement_level: required
      - ref: error.type
        requirement_level:
          conditionally_required: If the request was `refused` or `failed`, or its answer was `partial`.
  - name: murmur.merging.changes
    stability: development
    requirement_level: recommended
    brief: Number of changes to counters, sets, maps, maxima and minima that were requested at the agent.
    instrument: counter
    unit: "{change}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.merging.kind
        requirement_level: required
      - ref: murmur.merging.outcome
        requirement_level: required
  - name: murmur.census.results
    stability: development
    requirement_level: recommended
    brief: Number of censuses that closed while the agent followed them.
    instrument: counter
    unit: "{census}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.census.outcome
        requirement_level: required
  - name: murmur.census.rejections
    stability: development
    requirement_level: recommended
    brief: Number of messages and entries of censuses that the agent rejected.
    instrument: counter
    unit: "{message}"
    annotations: {code_generation: {metric_value_type: int}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.census.rejection
        requirement_level: required
  - name: murmur.dns.answers
    stability: development
    requirement_level: recommended
    brief: Number of DNS queries that the agent responded to. Reported only if `dns.bind` is set.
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
    brief: Number of patterns that the agent detects in the swarm. Reported only for kinds that are present.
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
    brief: Time until the agent's passport (signed identity) expires, or 0 without a valid one. Reported only if `security.passport` is set.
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
  - name: murmur.voter.penalty
    stability: development
    requirement_level: recommended
    brief: "The share of this voter's weight that its scores put at risk, before the bound on deductions. Reported only under a weight rule with factors."
    instrument: gauge
    unit: "1"
    annotations: {code_generation: {metric_value_type: double}}
    entity_associations: [murmur.agent]
  - name: murmur.agent.voter
    stability: development
    requirement_level: recommended
    brief: Whether the agent is a voter, as 1 or 0.
    instrument: gauge
    unit: "{voter}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {}}}
    entity_associations: [murmur.agent]
  - name: murmur.ledger.leader
    stability: development
    requirement_level: recommended
    brief: Whether the agent leads the shard (1) or only has a replica (0).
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
    brief: The index of the last log entry that the replica knows to be committed.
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
    brief: The index of the last log entry that the replica has applied.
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
    brief: Size of the replica's state.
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
    brief: Number of open sessions at the replica.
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
    brief: Number of unfinished cross-shard transactions at the replica.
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
    brief: Whether the agent's ledger has the trouble (health problem), as 1 or 0.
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
    brief: Number of leader changes seen by the replica.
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
    brief: Number of replicas that the agent, as leader, moved to another agent.
    instrument: counter
    unit: "{replica}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.repairs
    stability: development
    requirement_level: recommended
    brief: "Number of defects that the replica found in its files."
    instrument: counter
    unit: "{defect}"
    annotations: {code_generation: {metric_value_type: int}, murmur: {basic: {by: [murmur.ledger.shard]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.ledger.shard
        requirement_level: required
  - name: murmur.ledger.commit.duration
    stability: development
    requirement_level: recommended
    brief: Duration of replicating a batch, measured at the leader.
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
    brief: Duration of ledger requests at the agent that received them, excluding lock acquisitions.
    instrument: histogram
    unit: "s"
    annotations: {code_generation: {metric_value_type: double}, murmur: {basic: {by: [error.type], bounds: [0.001, 0.0025, 0.005, 0.01, 0.025, 0.1, 0.25, 1, 5]}}}
    entity_associations: [murmur.agent]
    attributes:
      - ref: error.type
        requirement_level:
          conditionally_required: If the request failed.
        examples: ["unavailable", "outcome_unknown"]
