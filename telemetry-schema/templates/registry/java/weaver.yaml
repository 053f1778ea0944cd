# Generates the Java constants. Both OpenTelemetry's Weaver and `murmur schema docs` read this file, so it uses only features
# that both support: one filter computes everything, and the templates only print it.
whitespace_control:
  trim_blocks: true
  lstrip_blocks: true
  keep_trailing_newline: true
templates:
  - template: MurmurAttributes.java.j2
    application_mode: single
    filter: &java |
      def capital: (.[0:1] | ascii_upcase) + .[1:];
      def local: ltrimstr("murmur.");
      def constant: local | gsub("[^a-z0-9]+"; "_") | ascii_upcase;
      def pascal: local | gsub("[^a-z0-9]+"; " ") | split(" ") | map(capital) | join("");
      def camel: pascal | (.[0:1] | ascii_downcase) + .[1:];
      def is_ours: startswith("murmur.");
      def trimmed: gsub("\\s+$"; "");

      # Enum values: ours in registry order, imported ones sorted by name.
      def members:
        .key as $key
        | if (.type | type) == "object" then [.type.members[] | select(.deprecated == null)] else [] end
        | if $key | is_ours then . else sort_by(.value) end
        | map({value, constant: (.id | constant), brief: (if $key | is_ours then .brief else "Defined by OpenTelemetry." end)});
      # OpenTelemetry's artifacts distinguish only stable from unstable.
      def level: if .key | is_ours then .stability elif .stability == "stable" then "stable" else "development" end | ascii_upcase;
      def is_open: any(.[]; .value == "_OTHER");
      def plain_type: if (.type | type) == "object" then "string" else .type end;
      def boxed:
        if endswith("[]") then "List<" + (rtrimstr("[]") | boxed) + ">"
        elif . == "string" then "String"
        elif . == "int" then "Long"
        elif . == "double" then "Double"
        elif . == "boolean" then "Boolean"
        else error("no Java type for " + .) end;
      def unboxed: if . == "Long" or . == "Double" or . == "Boolean" then ascii_downcase else . end;
      def factory: (rtrimstr("[]") | if . == "int" then "long" else . end) + (if endswith("[]") then "ArrayKey" else "Key" end);

      def attribute:
        members as $members
        | {
            key,
            constant: (.key | constant),
            stability: level,
            brief: (if .key | is_ours then .brief else "OpenTelemetry's {@code " + .key + "}." end),
            enumeration: (.key | pascal),
            type: (plain_type | boxed),
            factory: (plain_type | factory),
            values: ($members | map(.value | tojson) | join(", ")),
            members: (if $members | is_open then [] else $members end)
          };
      # The parameter for a required attribute. A closed enum gets its Java enum type.
      def parameter:
        attribute
        | if (.members | length) > 0
          then {key, constant, name: (.key | camel), type: ("MurmurAttributes." + .enumeration), value: ((.key | camel) + ".value()")}
          else {key, constant, name: (.key | camel), type: (.type | unboxed), value: (.key | camel)} end;
      def requirement: if type == "object" then keys[0] else . end | ascii_upcase;
      # Join lists here, because the template engines differ in the whitespace that they leave before a tag.
      # Skip template attributes, whose keys are not known in advance.
      def known: [(. // [])[] | select((.type | type) == "object" or (.type | startswith("template") | not))];
      def uses:
        known
        | sort_by(.key)
        | map("new Use(MurmurAttributes.Declared.\(.key | constant), Requirement.\(.requirement_level | requirement))")
        | join(", ");
      def required: known | map(select(.requirement_level == "required")) | sort_by(.key) | map(parameter);
      def signal($name):
        {
          name: ($name | tojson),
          constant: ($name | constant),
          method: ($name | camel),
          brief: (.brief | trimmed),
          text: (.brief | trimmed | tojson),
          stability: (.stability | ascii_upcase),
          entities: ([(.entity_associations // [])[] | if type == "object" then .type else . end | tojson] | join(", ")),
          uses: (.attributes | uses),
          required: (.attributes | required)
        }
        | . + {parameters: (.required | map(", \(.type) \(.name)") | join(""))};

      def builder:
        if .instrument == "counter" then {kind: "LongCounter", call: "counterBuilder"}
        elif .instrument == "updowncounter" then {kind: "LongUpDownCounter", call: "upDownCounterBuilder"}
        elif .instrument == "gauge" then {kind: "DoubleGauge", call: "gaugeBuilder"}
        else {kind: "DoubleHistogram", call: "histogramBuilder"} end
        | . + {narrow: "", widen: ""};
      # A metric's `Basic` as Java source, or "" if it is not in the basic set.
      def texts: [(. // [])[] | tojson] | join(", ");
      def basic:
        if . == null then ""
        else "new Basic(List.of(\(.by | texts)), List.of(\(.only | texts)), List.of(\([(.bounds // [])[] | "\(.)d"] | join(", "))))" end;
      def metric:
        (.annotations.murmur.basic | basic) as $basic
        | .annotations.code_generation.metric_value_type as $type
        | signal(.name) + builder + {instrument: (.instrument | ascii_upcase), unit, quoted_unit: (.unit | tojson), floating: ($type == "double"), basic: $basic}
        | if .kind | startswith("Long")
          then (if .floating then . + {kind: (.kind | sub("Long"; "Double")), narrow: ".ofDoubles()"} else . end)
          else (if .floating then . else . + {kind: (.kind | sub("Double"; "Long")), narrow: ".ofLongs()"} end) end
        | .floating |= tostring;

      # A Java expression for a span's name, with required attributes substituted.
      def title($required):
        split("{")
        | [.[0] | tojson]
          + [.[1:][] | split("}") | .[0] as $key | ($required[] | select(.key == $key) | .value), (.[1] | tojson)]
        | map(select(. != "\"\""))
        | join(" + ");
      # OpenTelemetry's older files do not specify span names.
      def note: if .name.note != "" then .name.note elif .type == "http.server" then "{http.request.method} {http.route}" else "" end;
      def span:
        note as $title
        | signal(.type) + {kind: (.kind | ascii_upcase), title: ($title | tojson)}
        | .required as $required
        | ([$title | split("{") | .[1:][] | split("}") | .[0]] - ($required | map(.key))) as $open
        | if $title == "" or ($open | length) > 0
          then . + {expression: "spanName", parameters: (", String spanName" + .parameters)}
          else . + {expression: ($title | title($required))} end;
      def entity:
        {
          name: (.type | tojson),
          constant: (.type | constant),
          method: (.type | camel),
          brief: (.brief | trimmed),
          text: (.brief | trimmed | tojson),
          identity: (.identity | uses),
          description: (.description | uses),
          required: ([(.identity // [])[], (.description // [])[]] | required)
        }
        | . + {parameters: (.required | map("\(.type) \(.name)") | join(", "))};

      . as $schema
      | .registry
      | {
          url: ($schema.schema_url | tojson),
          attributes:
            ([.metrics[].attributes[]?, .spans[].attributes[]?, .events[].attributes[]?, .entities[].identity[]?, .entities[].description[]?]
            | known | unique_by(.key) | map(attribute)),
          imported: ([.attributes[] | select(.key | is_ours | not)] | known | unique_by(.key) | map(attribute)),
          metrics: (.metrics | map(metric)),
          basic: (.metrics | map(metric | select(.basic != "") | "Map.entry(\(.name), \(.basic))") | join(",\n            ")),
          spans: (.spans | map(span)),
          events: (.events | map(signal(.name))),
          entities: (.entities | map(entity))
        }
  - template: MurmurMetrics.java.j2
    application_mode: single
    filter: *java
  - template: MurmurSpans.java.j2
    application_mode: single
    filter: *java
  - template: MurmurEvents.java.j2
    application_mode: single
    filter: *java
  - template: MurmurEntities.java.j2
    application_mode: single
    filter: *java
  - template: MurmurSchema.java.j2
    application_mode: single
    filter: *java
  - template: MurmurImports.java.j2
    application_mode: single
    filter: *java
