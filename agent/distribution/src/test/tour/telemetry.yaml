# As many kinds of components as the agent accepts.
file_format: "1.2"
log_level: info
attribute_limits: {attribute_value_length_limit: 4096, attribute_count_limit: 64}
resource:
  schema_url: https://opentelemetry.io/schemas/1.26.0
  attributes:
    - {name: team, value: "${TEAM:-tour}"}
    - {name: floor, value: 3, type: int}
    - {name: share, value: 0.5, type: double}
    - {name: tested, value: true, type: bool}
    - {name: rooms, value: [a, b], type: string_array}
  attributes_list: site=here
  detection/development:
    attributes: {included: ["*"], excluded: [process.command_args]}
    detectors: [service: {}]
propagator: {composite: [tracecontext: {}, baggage: {}], composite_list: tracecontext}
tracer_provider:
  limits: {attribute_count_limit: 64, event_count_limit: 16, link_count_limit: 16}
  sampler:
    parent_based:
      root: {trace_id_ratio_based: {ratio: 1.0}}
      remote_parent_sampled: {always_on: {}}
      remote_parent_not_sampled: {always_off: {}}
      local_parent_sampled: {always_on: {}}
  processors:
    - batch:
        schedule_delay: 500
        exporter:
          otlp_grpc: &grpc
            endpoint: https://127.0.0.1:4327
            compression: gzip
            timeout: 5000
            headers: [{name: team, value: tour}]
            headers_list: site=here
            tls: &tls {ca_file: "${PWD}/rsa.pem", cert_file: "${PWD}/ec.pem", key_file: "${PWD}/ec.pkcs8"}
    - batch: {exporter: {otlp_http: {endpoint: "https://127.0.0.1:4328/v1/traces", tls: *tls, encoding: protobuf}}}
meter_provider:
  exemplar_filter: trace_based
  readers:
    - periodic: {interval: 2000, exporter: {otlp_grpc: *grpc}, cardinality_limits: {default: 500, histogram: 200}}
    - periodic:
        interval: 2000
        exporter:
          otlp_http: {endpoint: "https://127.0.0.1:4328/v1/metrics", tls: *tls, compression: gzip,
            temporality_preference: delta, default_histogram_aggregation: base2_exponential_bucket_histogram}
    - pull:
        exporter:
          prometheus/development: {host: 127.0.0.1, port: 9465, resource_constant_labels: {included: [team]}}
  views:
    - {selector: {instrument_name: murmur.gossip.rounds}, stream: {name: tour.rounds, aggregation: {sum: {}}}}
    - {selector: {instrument_name: murmur.network.io, instrument_type: observable_counter}, stream: {aggregation: {drop: {}}}}
    - {selector: {instrument_name: murmur.state.horizon}, stream: {aggregation: {default: {}}}}
    - {selector: {instrument_name: murmur.epoch.voters}, stream: {aggregation: {last_value: {}}}}
    - selector: {instrument_name: http.server.request.duration, unit: s}
      stream:
        aggregation: {explicit_bucket_histogram: {boundaries: [0.1, 1.0], record_min_max: false}}
        attribute_keys: {excluded: [error.type]}
    - selector: {instrument_name: murmur.gossip.propagation.delay}
      stream: {aggregation: {base2_exponential_bucket_histogram: {max_scale: 10, max_size: 40}}}
logger_provider:
  limits: {attribute_count_limit: 64}
  logger_configurator/development: {default_config: {enabled: true}, loggers: [{name: other, config: {enabled: false}}]}
  processors:
    - batch: {schedule_delay: 500, exporter: {otlp_grpc: *grpc}}
    - simple: {exporter: {otlp_http: {endpoint: "https://127.0.0.1:4328/v1/logs", tls: *tls}}}
