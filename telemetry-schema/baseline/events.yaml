file_format: definition/2
events:
  - name: murmur.agent.state_change
    stability: development
    requirement_level: recommended
    brief: The agent's lifecycle state changed.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.agent.state
        requirement_level: required
  - name: murmur.agent.refutation
    stability: development
    requirement_level: recommended
    brief: The agent incremented its incarnation to refute a report that it was suspect or dead.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.agent.incarnation
        requirement_level: required
  - name: murmur.agent.twin
    stability: development
    requirement_level: recommended
    brief: Another agent with the same identity key appeared or disappeared.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.twin.state
        requirement_level: required
  - name: murmur.agent.awareness_change
    stability: development
    requirement_level: recommended
    brief: The agent's local health score changed.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.agent.awareness.score
        requirement_level: required
  - name: murmur.swarm.pattern
    stability: development
    requirement_level: recommended
    brief: The agent detected a pattern of collective behaviour in the swarm.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.pattern.kind
        requirement_level: required
      - ref: murmur.pattern.agents
        requirement_level: required
      - ref: murmur.pattern.subject
        requirement_level:
          conditionally_required: If the pattern is about keys.
  - name: murmur.member.state_change
    stability: development
    requirement_level: recommended
    brief: A member's state changed.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.peer.name
        requirement_level: recommended
      - ref: murmur.member.state
        requirement_level: required
      - ref: murmur.member.previous_state
        requirement_level:
          conditionally_required: If the member was already known.
  - name: murmur.member.removal
    stability: development
    requirement_level: recommended
    brief: A dead or departed member was removed from the roster.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.peer.name
        requirement_level: recommended
  - name: murmur.leader.election
    stability: development
    requirement_level: recommended
    brief: The agent was elected leader of a group.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.election.term
        requirement_level: required
  - name: murmur.leader.resignation
    stability: development
    requirement_level: recommended
    brief: The agent stepped down as the leader of a group.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.election.term
        requirement_level: required
      - ref: murmur.leader.resignation.reason
        requirement_level: required
  - name: murmur.group.change
    stability: development
    requirement_level: recommended
    brief: The agent moved to another group.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.group.previous_id
        requirement_level:
          conditionally_required: If the agent had a group.
  - name: murmur.group.division
    stability: development
    requirement_level: recommended
    brief: The agent split the group that it leads in two.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.group.size
        requirement_level: required
  - name: murmur.group.merger
    stability: development
    requirement_level: recommended
    brief: The agent merged the group that it leads (the previous group) into another.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.group.previous_id
        requirement_level: required
  - name: murmur.group.loss
    stability: development
    requirement_level: recommended
    brief: A group in the unit that the agent leads timed out.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
  - name: murmur.group.abandonment
    stability: development
    requirement_level: recommended
    brief: The agent abandoned its parent unit, which did not elect a leader in time.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
  - name: murmur.group.dissolution
    stability: development
    requirement_level: recommended
    brief: "The agent dissolved the top unit that it leads, which had a single group."
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
  - name: murmur.leader.generation
    stability: development
    requirement_level: recommended
    brief: The agent began a generation as the swarm's leader.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.swarm.generation
        requirement_level: required
