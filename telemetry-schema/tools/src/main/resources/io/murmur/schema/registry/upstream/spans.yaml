# Definitions of the imported spans; see metrics.yaml. Template attributes, such as those for headers,
# are omitted.
file_format: definition/2
spans:
  - type: http.server
    kind: server
    stability: stable
    brief: This span represents an inbound HTTP request.
    name: {note: "{http.request.method} {http.route}"}
    attributes:
      - ref: client.address
        requirement_level: recommended
        sampling_relevant: true
      - ref: client.port
        requirement_level: opt_in
      - ref: error.type
        requirement_level:
          conditionally_required: If request has ended with an error.
      - ref: http.request.body.size
        requirement_level: opt_in
      - ref: http.request.method
        requirement_level: required
        sampling_relevant: true
      - ref: http.request.method_original
        requirement_level:
          conditionally_required: "If and only if it's different than `http.request.method`."
      - ref: http.request.size
        requirement_level: opt_in
      - ref: http.response.body.size
        requirement_level: opt_in
      - ref: http.response.size
        requirement_level: opt_in
      - ref: http.response.status_code
        requirement_level:
          conditionally_required: If and only if one was received/sent.
      - ref: http.route
        requirement_level:
          conditionally_required: If and only if it's available
      - ref: network.local.address
        requirement_level: opt_in
      - ref: network.local.port
        requirement_level: opt_in
      - ref: network.peer.address
        requirement_level: recommended
      - ref: network.peer.port
        requirement_level: recommended
      - ref: network.protocol.name
        requirement_level:
          conditionally_required: "If not `http` and `network.protocol.version` is set."
      - ref: network.protocol.version
        requirement_level: recommended
      - ref: network.transport
        requirement_level: opt_in
      - ref: server.address
        requirement_level: recommended
        sampling_relevant: true
      - ref: server.port
        requirement_level:
          conditionally_required: "If available and `server.address` is set."
        sampling_relevant: true
      - ref: url.path
        requirement_level: required
        sampling_relevant: true
      - ref: url.query
        requirement_level:
          conditionally_required: If and only if one was received/sent.
        sampling_relevant: true
      - ref: url.scheme
        requirement_level: required
        sampling_relevant: true
      - ref: user_agent.original
        requirement_level: recommended
        sampling_relevant: true
      - ref: user_agent.synthetic.type
        requirement_level: opt_in
