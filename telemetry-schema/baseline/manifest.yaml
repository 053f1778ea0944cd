schema_url: https://murmur.invalid/schemas/0.8.0
description: Every signal that Murmur, the gossip swarm agent, emits.
stability: development
dependencies:
  - schema_url: https://opentelemetry.io/schemas/1.43.0
    registry_path: https://github.com/open-telemetry/semantic-conventions/archive/refs/tags/v1.43.0.zip[model]
