file_format: definition/2
entities:
  - type: murmur.agent
    stability: development
    requirement_level: recommended
    brief: An agent of the swarm.
    identity:
      - ref: murmur.agent.id
        requirement_level: required
    description:
      - ref: murmur.agent.name
        requirement_level: recommended
      - ref: murmur.swarm.name
        requirement_level: recommended
      - ref: murmur.agent.zone
        requirement_level: recommended
