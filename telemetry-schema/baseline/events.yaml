file_format: definition/2
events:
  - name: murmur.agent.state_change
    stability: development
    requirement_level: recommended
    brief: The agent entered another stage of its life.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.agent.state
        requirement_level: required
  - name: murmur.agent.refutation
    stability: development
    requirement_level: recommended
    brief: The agent refuted a claim against it by raising its incarnation.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.agent.incarnation
        requirement_level: required
  - name: murmur.agent.twin
    stability: development
    requirement_level: recommended
    brief: "Another agent speaks with the agent's key, or does so no more."
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.twin.state
        requirement_level: required
  - name: murmur.agent.awareness_change
    stability: development
    requirement_level: recommended
    brief: The agent finds itself slower or faster than before.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.agent.awareness.score
        requirement_level: required
  - name: murmur.swarm.pattern
    stability: development
    requirement_level: recommended
    brief: Agents of the swarm were seen to do something together.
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
    brief: What is believed of a member changed.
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
          conditionally_required: If the member was known before.
  - name: murmur.member.removal
    stability: development
    requirement_level: recommended
    brief: A member that had been gone for long was forgotten.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.peer.id
        requirement_level: required
      - ref: murmur.peer.name
        requirement_level: recommended
  - name: murmur.leader.election
    stability: development
    requirement_level: recommended
    brief: The agent was elected the leader of a group.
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
    brief: The agent leads a group no more.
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
    brief: The agent is a member of another group.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
      - ref: murmur.group.previous_id
        requirement_level:
          conditionally_required: If it was a member of one.
  - name: murmur.group.division
    stability: development
    requirement_level: recommended
    brief: The agent divided the group that it leads in two.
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
    brief: "The agent had the group that it leads, named as the previous one, join another."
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
    brief: A group of the unit that the agent leads has not been heard of for long.
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
  - name: murmur.group.abandonment
    stability: development
    requirement_level: recommended
    brief: "The unit above what the agent leads found no leader for so long that the agent gave it up."
    entity_associations: [murmur.agent]
    attributes:
      - ref: murmur.group.id
        requirement_level: required
      - ref: murmur.group.level
        requirement_level: required
