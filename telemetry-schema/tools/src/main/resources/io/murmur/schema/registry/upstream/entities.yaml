# Definitions of the imported entities; see metrics.yaml.
file_format: definition/2
entities:
  - type: service
    stability: stable
    brief: "A logical unit of an application or system that performs a specific function."
    identity:
      - ref: service.name
        requirement_level: required
    description:
      - ref: service.criticality
        requirement_level: recommended
      - ref: service.version
        requirement_level: recommended
  - type: service.instance
    stability: stable
    brief: A unique instance of a logical service.
    identity:
      - ref: service.instance.id
        requirement_level: required
  - type: telemetry.sdk
    stability: stable
    brief: The telemetry SDK used to capture data recorded by the instrumentation libraries.
    identity:
      - ref: telemetry.sdk.language
        requirement_level: required
      - ref: telemetry.sdk.name
        requirement_level: required
    description:
      - ref: telemetry.sdk.version
        requirement_level: required
