# Generates the telemetry reference. Both OpenTelemetry's Weaver and `murmur schema docs` read this file, so it uses only
# features that both support.
whitespace_control:
  trim_blocks: true
  lstrip_blocks: true
  keep_trailing_newline: true
params:
  # SDK metrics whose names on an agent's own endpoint cannot be derived from the registry: the Java SDK uses its own units,
  # and reserves the suffix `created`.
  direct_names:
    otel.sdk.log.created: otel_sdk_log_total
    otel.sdk.processor.span.processed: otel_sdk_processor_span_processed_span_total
    otel.sdk.processor.span.queue.capacity: otel_sdk_processor_span_queue_capacity_span
    otel.sdk.processor.span.queue.size: otel_sdk_processor_span_queue_size_span

templates:
  - template: telemetry.md.j2
    application_mode: single
    file_name: docs/reference/telemetry.md
    filter: |
      def requirement: if type == "object" then keys[0] else . end | gsub("_"; " ");
      def entities: [(.entity_associations // [])[] | if type == "object" then .type else . end];
      def cell: gsub("\\s+$"; "") | gsub("\\|"; "\\|");
      def is_ours($name): $name | startswith("murmur.");
      def code: "`" + . + "`";

      # OpenTelemetry's translation to Prometheus names: underscores, and suffixes for unit and instrument.
      def label_name: gsub("[^a-zA-Z0-9_]"; "_");
      def suffix:
        if .unit == "s" then "_seconds"
        elif .unit == "By" then "_bytes"
        elif .unit == "1" and .instrument == "gauge" then "_ratio"
        else "" end;
      def prometheus: (.name | label_name) + suffix + (if .instrument == "counter" then "_total" else "" end);
      # The name on an agent's own endpoint, without a Collector.
      def direct: $direct_names[.name] // (if .unit == "1" and .instrument == "gauge" then .name | label_name else prometheus end);
      def names: [prometheus, direct] | if .[0] == .[1] then [.[0]] else . end;

      def attribute_row: {key, requirement: (.requirement_level | requirement)};
      def attributes: [(. // [])[] | select((.type | type) == "object" or (.type | startswith("template") | not))] | sort_by(.key) | map(attribute_row);
      def listed: map("`\(.key)` (\(.requirement))") | join(", ") | if . == "" then "–" else . end;
      def codes: map(code) | join(", ");
      # What the basic set exports of a metric.
      def basic:
        if . == null then "–"
        elif (.by | length) == 0 then "yes"
        else "by " + (.by | codes) + (if (.only | length) == 0 then "" else ", only " + (.only | codes) end) end;
      def metric_row:
        {name, instrument, unit, stability, prometheus: (names | join("` or `")), brief: (.brief | cell), attributes: (.attributes | attributes | listed), basic: (.annotations.murmur.basic | basic), ours: is_ours(.name)};
      def values:
        if (.type | type) == "object"
        then [.type.members[] | select(.deprecated == null) | "`\(.value)`: \(.brief | cell)"] | join("<br>")
        else [(.examples // [])[] | tostring | code] | "such as " + join(", ") end;
      def type_name: if (.type | type) == "object" then "enumeration" else .type end;

      . as $schema
      | .registry
      | {
          url: $schema.schema_url,
          metrics: [.metrics[] | metric_row | select(.ours)],
          imported: [.metrics[] | metric_row | select(.ours | not)],
          spans: [.spans[] | {type, kind, name: (if .name.note != "" and is_ours(.type) then "`" + .name.note + "`" else "as defined by OpenTelemetry" end), brief: (.brief | cell), attributes: (.attributes | attributes | listed)}],
          events: [.events[] | {name, brief: (.brief | cell), attributes: (.attributes | attributes | listed)}],
          entities: [.entities[] | {type, brief: (.brief | cell), identity: (.identity | attributes | listed), description: (.description | attributes | listed)}],
          attributes: [.attributes[] | select(is_ours(.key)) | {key, type: type_name, brief: (.brief | cell), values: values}]
        }
