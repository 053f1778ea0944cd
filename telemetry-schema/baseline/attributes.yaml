file_format: definition/2
attributes:
  - key: murmur.agent.id
    type: string
    stability: development
    brief: The identifier of the agent, 64 bits in hexadecimal.
    examples: ["0f3a9c2e11d04b77"]
  - key: murmur.agent.name
    type: string
    stability: development
    brief: The name of the agent, for humans.
    examples: ["edge-eu-7"]
  - key: murmur.agent.zone
    type: string
    stability: development
    brief: "Where the agent says that it is, `-` where it says nothing."
    examples: ["eu-west/1a", "-"]
  - key: murmur.swarm.name
    type: string
    stability: development
    brief: The name of the swarm that the agent belongs to.
    examples: ["edge-eu"]
  - key: murmur.agent.state
    stability: development
    brief: The stage of the agent's life.
    type:
      members:
        - {id: new, value: new, brief: Made and not yet started., stability: development}
        - {id: joining, value: joining, brief: Asking seeds for the swarm., stability: development}
        - {id: ready, value: ready, brief: A member., stability: development}
        - {id: silent, value: silent, brief: "Silent, since an older agent speaks with its key.", stability: development}
        - {id: leaving, value: leaving, brief: Telling the others that it goes., stability: development}
        - {id: left, value: left, brief: Gone., stability: development}
  - key: murmur.agent.trouble
    stability: development
    brief: What is wrong with a running agent.
    type:
      members:
        - {id: store, value: store, brief: What the agent holds does not reach its disk., stability: development}
        - {id: clock, value: clock, brief: The agent's clock and the clocks of the other members differ too much., stability: development}
        - {id: identity, value: identity, brief: Another agent speaks with this agent's key., stability: development}
        - {id: memory, value: memory, brief: The agent's memory is nearly used up., stability: development}
        - {id: key, value: key, brief: Datagrams arrive that none of the agent's keys opens., stability: development}
        - {id: seeds, value: seeds, brief: "No seed of the agent has answered yet, or the agent reaches its seeds from another address than others are told.", stability: development}
        - {id: telemetry, value: telemetry, brief: "The receiver of the agent's signals does not take them.", stability: development}
        - {id: api, value: api, brief: "The file of tokens, the certificate or the record of changes of the agent's API has a fault.", stability: development}
  - key: murmur.service.health
    stability: development
    brief: What the last check of a service found.
    type:
      members:
        - {id: healthy, value: healthy, brief: "Lookups find the service.", stability: development}
        - {id: unhealthy, value: unhealthy, brief: "The check failed, or has not ended yet.", stability: development}
  - key: murmur.handler.outcome
    stability: development
    brief: What became of a handler's command.
    type:
      members:
        - {id: succeeded, value: succeeded, brief: "It ended with code 0.", stability: development}
        - {id: failed, value: failed, brief: "It did not start, took too long, or ended with another code.", stability: development}
        - {id: dropped, value: dropped, brief: "It was not run, because too many waited.", stability: development}
  - key: murmur.dns.outcome
    stability: development
    brief: How a question of DNS was answered.
    type:
      members:
        - {id: found, value: found, brief: "With at least one record.", stability: development}
        - {id: empty, value: empty, brief: "There is no such name, or no such record.", stability: development}
        - {id: refused, value: refused, brief: "The question is malformed, or not for this server.", stability: development}
  - key: murmur.pattern.kind
    stability: development
    brief: What the agents of a swarm do together.
    type:
      members:
        - {id: lockstep, value: lockstep, brief: "The same agents write at the same moments, again and again.", stability: development}
        - {id: cascade, value: cascade, brief: Members die one after the other., stability: development}
        - {id: convergence, value: convergence, brief: Agents that differed came to agree., stability: development}
        - {id: split, value: split, brief: Agents that agreed hold two opinions now., stability: development}
        - {id: anomaly, value: anomaly, brief: The numbers of one agent are far from those of the others., stability: development}
        - {id: herding, value: herding, brief: Most agents moved to one opinion within seconds., stability: development}
  - key: murmur.pattern.subject
    type: string
    stability: development
    brief: "The name of the agents' keys that a pattern is about."
    examples: ["load"]
  - key: murmur.pattern.agents
    type: int
    stability: development
    brief: The number of agents that make a pattern.
    examples: [12]
  - key: murmur.twin.state
    stability: development
    brief: Whether another agent speaks with the agent's key.
    type:
      members:
        - {id: noticed, value: noticed, brief: One answered., stability: development}
        - {id: gone, value: gone, brief: It answers no more., stability: development}
  - key: murmur.agent.incarnation
    type: int
    stability: development
    brief: The number of the agent's life, raised by itself to refute a claim or after a restart.
    examples: [3]
  - key: murmur.agent.awareness.score
    type: int
    stability: development
    brief: How slow the agent finds itself, 0 being healthy (Lifeguard's local health multiplier).
    examples: [0, 2]
  - key: murmur.peer.id
    type: string
    stability: development
    brief: The identifier of the other agent, 64 bits in hexadecimal.
    examples: ["91bc00aa53d1e0f2"]
  - key: murmur.peer.name
    type: string
    stability: development
    brief: The name of the other agent, for humans.
    examples: ["edge-eu-8"]
  - key: murmur.peer.zone
    type: string
    stability: development
    brief: "Where the other agent says that it is, `-` where it says nothing."
    examples: ["eu-west/1b", "-"]
  - key: murmur.member.state
    stability: development
    brief: What is believed of a member.
    type:
      members:
        - {id: alive, value: alive, brief: It runs., stability: development}
        - {id: suspect, value: suspect, brief: It may have died., stability: development}
        - {id: dead, value: dead, brief: It died., stability: development}
        - {id: left, value: left, brief: It left by itself., stability: development}
  - key: murmur.member.previous_state
    stability: development
    brief: What was believed of a member before.
    type:
      members:
        - {id: alive, value: alive, brief: It ran., stability: development}
        - {id: suspect, value: suspect, brief: It might have died., stability: development}
        - {id: dead, value: dead, brief: It was dead., stability: development}
        - {id: left, value: left, brief: It had left., stability: development}
  - key: murmur.exchange.id
    type: int
    stability: development
    brief: The number of the exchange, unique for the agent that opened it.
    examples: [4711]
  - key: murmur.exchange.count
    type: int
    stability: development
    brief: The number of exchanges that the operation stands for.
    examples: [1]
  - key: murmur.exchange.agreement
    stability: development
    brief: What the answer to a digest said.
    type:
      members:
        - {id: same, value: same, brief: Both agents hold the same state., stability: development}
        - {id: different, value: different, brief: Their states differ., stability: development}
  - key: murmur.exchange.outcome
    stability: development
    brief: What came of an exchange that the agent opened.
    type:
      members:
        - {id: same, value: same, brief: Both agents hold the same state., stability: development}
        - {id: different, value: different, brief: Their states differ., stability: development}
        - {id: unanswered, value: unanswered, brief: The peer did not answer before the next round., stability: development}
  - key: murmur.gossip.contact.count
    type: int
    stability: development
    brief: The number of peers contacted in a gossip round.
    examples: [3]
  - key: murmur.gossip.entry.count
    type: int
    stability: development
    brief: The number of entries passed on in a gossip round.
    examples: [12]
  - key: murmur.gossip.hop.count
    type: int
    stability: development
    brief: The number of agents that an entry passed since its writer.
    examples: [4]
  - key: murmur.entry.owner.id
    type: string
    stability: development
    brief: The identifier of the agent that wrote the entry, 64 bits in hexadecimal.
    examples: ["0f3a9c2e11d04b77"]
  - key: murmur.entry.version
    type: int
    stability: development
    brief: The version of the entry, a stamp of its owner's hybrid logical clock.
    examples: [117922304000000]
  - key: murmur.entry.delay
    type: double
    stability: development
    brief: "The time from the entry's version to when it was applied, in seconds."
    examples: [0.0123]
  - key: murmur.trace.context.outcome
    stability: development
    brief: What became of a trace context that came with an entry or with a write.
    type:
      members:
        - {id: followed, value: followed, brief: "Its trace was continued.", stability: development}
        - {id: not_picked, value: not_picked, brief: "It is not of the share of traces that the agent follows.", stability: development}
        - {id: limited, value: limited, brief: "The agent had followed as many as it may at that time.", stability: development}
  - key: murmur.state.merge.outcome
    stability: development
    brief: What came of a received entry.
    type:
      members:
        - {id: applied, value: applied, brief: It was merged into the state., stability: development}
        - {id: duplicate, value: duplicate, brief: It is held already., stability: development}
        - {id: stale, value: stale, brief: A later one is held., stability: development}
        - {id: behind_watermark, value: behind_watermark, brief: It counts as deleted., stability: development}
        - {id: ahead_of_time, value: ahead_of_time, brief: Its version is too far in the future., stability: development}
        - {id: forged, value: forged, brief: Its seal is not its owner's., stability: development}
        - {id: too_large, value: too_large, brief: Its key or value is longer than the limits., stability: development}
        - {id: full, value: full, brief: A bound of the state leaves no room for it., stability: development}
        - {id: out_of_scope, value: out_of_scope, brief: "It is of a scope that does not reach this agent from its sender.", stability: development}
  - key: murmur.state.tombstone.count
    type: int
    stability: development
    brief: The number of tombstones dropped in one collection.
    examples: [40]
  - key: murmur.content.hash
    type: string
    stability: development
    brief: The hash of a value that travels apart from its key, in hexadecimal.
    examples: ["af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262"]
  - key: murmur.content.fetch.outcome
    stability: development
    brief: What came of asking for a content.
    type:
      members:
        - {id: fetched, value: fetched, brief: It is here and matches its hash., stability: development}
        - {id: missing, value: missing, brief: Nobody gave it., stability: development}
  - key: murmur.probe.outcome
    stability: development
    brief: How a probe of the failure detector ended.
    type:
      members:
        - {id: direct, value: direct, brief: The target answered., stability: development}
        - {id: indirect, value: indirect, brief: The target answered a relay., stability: development}
        - {id: failed, value: failed, brief: Nobody answered., stability: development}
  - key: murmur.change.type
    stability: development
    brief: What changed in an agent or in what it believes.
    type:
      members:
        - {id: lifecycle, value: lifecycle, brief: The stage of its life., stability: development}
        - {id: member, value: member, brief: What is believed of a member., stability: development}
        - {id: removal, value: removal, brief: A member was forgotten., stability: development}
        - {id: refutation, value: refutation, brief: "Its incarnation, to refute a claim.", stability: development}
        - {id: identity, value: identity, brief: Whether another agent speaks with its key., stability: development}
        - {id: awareness, value: awareness, brief: How slow it finds itself., stability: development}
        - {id: collection, value: collection, brief: Tombstones were dropped., stability: development}
        - {id: leadership, value: leadership, brief: It leads a group no more., stability: development}
        - {id: regrouping, value: regrouping, brief: The group it is a member of., stability: development}
        - {id: division, value: division, brief: "A group that it leads, in two.", stability: development}
        - {id: merger, value: merger, brief: "A group that it leads, into another.", stability: development}
        - {id: loss, value: loss, brief: A group of the unit that it leads fell silent., stability: development}
        - {id: abandonment, value: abandonment, brief: It gave up a unit that finds no leader., stability: development}
        - {id: candidacy, value: candidacy, brief: "It asks whether it could lead a group, or stands.", stability: development}
        - {id: vote, value: vote, brief: It gave its vote., stability: development}
        - {id: lease, value: lease, brief: It acts as leader of a group., stability: development}
        - {id: following, value: following, brief: It learnt who leads a group., stability: development}
        - {id: configuration, value: configuration, brief: The members that count in a group., stability: development}
        - {id: listing, value: listing, brief: "A group of the unit that it leads came, or has new nodes.", stability: development}
        - {id: referral, value: referral, brief: It sent a joining agent elsewhere., stability: development}
        - {id: clock, value: clock, brief: "Its machine's clock, or how that compares with others.", stability: development}
  - key: murmur.clock.change
    stability: development
    brief: What became of an agent's clock.
    type:
      members:
        - {id: slept, value: slept, brief: The machine slept., stability: development}
        - {id: set, value: set, brief: Somebody set the machine's clock., stability: development}
        - {id: differs, value: differs, brief: It differs too much from those of the other members., stability: development}
        - {id: agrees, value: agrees, brief: It is near those of the other members again., stability: development}
  - key: murmur.multicast.step
    stability: development
    brief: What an agent did to bring updates along the tree.
    type:
      members:
        - {id: carried, value: carried, brief: "It took jobs, to carry them on.", stability: development}
        - {id: announced, value: announced, brief: "It offered entries to some of its group.", stability: development}
        - {id: abandoned, value: abandoned, brief: "It gave up a job that nobody answered.", stability: development}
  - key: murmur.group.id
    type: string
    stability: development
    brief: "The identifier of the group or unit, 64 bits in hexadecimal."
    examples: ["7cc33f937410699f"]
  - key: murmur.group.previous_id
    type: string
    stability: development
    brief: "The identifier of the group before, 64 bits in hexadecimal."
    examples: ["0b1cfe2211409a10"]
  - key: murmur.group.level
    type: int
    stability: development
    brief: "The level of the group in the tree: 0 for a group of agents, above it units."
    examples: [0, 1]
  - key: murmur.group.size
    type: int
    stability: development
    brief: The number of members of the group.
    examples: [129]
  - key: murmur.election.term
    type: int
    stability: development
    brief: The number of the election; it has at most one leader.
    examples: [3]
  - key: murmur.election.step
    stability: development
    brief: What an agent did or learnt in the election of a group.
    type:
      members:
        - {id: asked, value: asked, brief: "It asks whether it could win.", stability: development}
        - {id: stood, value: stood, brief: "It stands.", stability: development}
        - {id: won, value: won, brief: "It won the term.", stability: development}
        - {id: lease_began, value: lease_began, brief: "It acts as leader.", stability: development}
        - {id: stepped_down, value: stepped_down, brief: "It leads no more.", stability: development}
        - {id: handed_over, value: handed_over, brief: "It named its successor.", stability: development}
        - {id: followed, value: followed, brief: "It learnt who leads.", stability: development}
        - {id: voted, value: voted, brief: "It gave its vote.", stability: development}
        - {id: configured, value: configured, brief: "Another configuration holds.", stability: development}
        - {id: removed, value: removed, brief: "A configuration is without it.", stability: development}
  - key: murmur.leader.resignation.reason
    stability: development
    brief: Why a leader steps down.
    type:
      members:
        - {id: lease_ended, value: lease_ended, brief: "No majority answered in time.", stability: development}
        - {id: higher_term, value: higher_term, brief: "Another is in a higher term.", stability: development}
        - {id: handed_over, value: handed_over, brief: "It handed over.", stability: development}
        - {id: left, value: left, brief: "It left.", stability: development}
  - key: murmur.message.family
    stability: development
    brief: What part of the hierarchy a message belongs to.
    type:
      members:
        - {id: election, value: election, brief: "The election of a leader.", stability: development}
        - {id: multicast, value: multicast, brief: "Updates along the tree.", stability: development}
        - {id: tree, value: tree, brief: "The shape of the tree.", stability: development}
  - key: murmur.hierarchy.change
    stability: development
    brief: What an agent changed or learnt of the shape of the tree.
    type:
      members:
        - {id: regrouping, value: regrouping, brief: "It is a member of another group.", stability: development}
        - {id: division, value: division, brief: "It divided the group that it leads.", stability: development}
        - {id: merger, value: merger, brief: "It had the group that it leads join another.", stability: development}
        - {id: listing, value: listing, brief: "A group came to the unit that it leads.", stability: development}
        - {id: update, value: update, brief: "A group of that unit has new nodes.", stability: development}
        - {id: loss, value: loss, brief: "A group of that unit fell silent.", stability: development}
        - {id: abandonment, value: abandonment, brief: "It gave up the unit above, which finds no leader.", stability: development}
        - {id: referral, value: referral, brief: "It sent a joining agent elsewhere.", stability: development}
  - key: murmur.count.outcome
    stability: development
    brief: What came of counting the swarm.
    type:
      members:
        - {id: whole, value: whole, brief: "It is known of all.", stability: development}
        - {id: partial, value: partial, brief: "It is known of a part.", stability: development}
        - {id: unanswered, value: unanswered, brief: "Nobody who leads answered.", stability: development}
  - key: murmur.question.id
    type: string
    stability: development
    brief: "The identifier of the question, the hash of its text, in hexadecimal."
    examples: ["0d869081279591070cd47dac3062618dbbadc367c409d996f0b86cb59807c452"]
  - key: murmur.question.state
    stability: development
    brief: What an open question waits for.
    type:
      members:
        - {id: answering, value: answering, brief: "Voters answer it.", stability: development}
        - {id: due, value: due, brief: "The voters agree on its result, since a quorum has chosen the same or its end is past.", stability: development}
  - key: murmur.question.outcome
    stability: development
    brief: How a question ended.
    type:
      members:
        - {id: decided, value: decided, brief: "Voters with a quorum chose the same.", stability: development}
        - {id: no_quorum, value: no_quorum, brief: "Its end came before any choice had a quorum.", stability: development}
        - {id: cancelled, value: cancelled, brief: "Its author took it back.", stability: development}
  - key: murmur.ledger.shard
    type: int
    stability: development
    brief: The number of a shard of the ledger, from 0 to 63.
    examples: [0]
  - key: murmur.ledger.index
    type: int
    stability: development
    brief: The place of an entry in the log of a shard.
    examples: [4711]
  - key: murmur.ledger.cause
    stability: development
    brief: What is wrong with the ledger at an agent.
    type:
      members:
        - {id: not_founded, value: not_founded, brief: "The agent knows no ledger yet.", stability: development}
        - {id: other_ledger, value: other_ledger, brief: "An agent of the swarm belongs to another ledger.", stability: development}
        - {id: no_leader, value: no_leader, brief: "A replica knows no leader.", stability: development}
        - {id: degraded, value: degraded, brief: "A member of a shard does not answer its leader.", stability: development}
        - {id: storage, value: storage, brief: "A replica cannot write to its disk.", stability: development}
        - {id: nearly_full, value: nearly_full, brief: "A shard holds nine tenths of what it may, or outgrows the heap.", stability: development}
