package io.murmur.sidecar.feature.trace;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurSchema;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.trace.TraceCollector.Trace;
import io.murmur.sidecar.feature.trace.TraceDocuments.GapDocument;
import io.murmur.telemetry.recent.BufferedSpan;
import io.murmur.telemetry.vocabulary.Build;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Encodes a trace in OTLP's JSON, which has ids in hexadecimal, and numbers of 64 bits as strings. */
final class Otlp {

    private static final int STATUS_ERROR = 2;

    private record Traces(
            List<ResourceSpans> resourceSpans, @Nullable List<GapDocument> gaps) {}

    private record ResourceSpans(Resource resource, List<ScopeSpans> scopeSpans) {}

    private record Resource(List<Attribute> attributes) {}

    private record ScopeSpans(Map<String, String> scope, List<Span> spans, String schemaUrl) {}

    private record Span(
            String traceId,
            String spanId,
            @Nullable String parentSpanId,
            String name,
            int kind,
            String startTimeUnixNano,
            String endTimeUnixNano,
            List<Attribute> attributes,
            @Nullable List<Link> links,
            Status status) {}

    private record Link(String traceId, String spanId) {}

    private record Status(@Nullable Integer code) {}

    private record Attribute(String key, Value value) {}

    private record Value(
            @Nullable String stringValue,
            @Nullable String intValue,
            @Nullable Double doubleValue,
            @Nullable Boolean boolValue) {}

    private Otlp() {}

    static Object of(Trace trace) {
        return new Traces(
                trace.agents().stream().map(agent -> of(trace.id(), agent)).toList(),
                trace.gaps().isEmpty() ? null : trace.gaps());
    }

    private static ResourceSpans of(String trace, AgentSpans agent) {
        Map<String, Object> resource = new TreeMap<>(agent.response().resource());
        resource.put(MurmurAttributes.AGENT_ID.getKey(), Encodings.hex(agent.id())); // an agent cannot sign as another
        resource.put(MurmurAttributes.AGENT_NAME.getKey(), agent.name());
        List<Span> spans = agent.spans().stream().map(span -> of(trace, span)).toList();
        return new ResourceSpans(
                new Resource(of(resource)),
                List.of(new ScopeSpans(Map.of("name", Build.SCOPE), spans, MurmurSchema.URL)));
    }

    private static Span of(String trace, BufferedSpan span) {
        List<Link> links = span.links().stream()
                .map(link -> new Link(link.trace(), Encodings.hex(link.span())))
                .toList();
        return new Span(
                trace,
                Encodings.hex(span.id()),
                span.parent() == 0 ? null : Encodings.hex(span.parent()),
                span.name(),
                span.kindNumber(),
                Long.toString(span.startNanos()),
                Long.toString(span.endNanos()),
                of(new TreeMap<>(span.attributes())),
                links.isEmpty() ? null : links,
                new Status(span.failed() ? STATUS_ERROR : null));
    }

    private static List<Attribute> of(Map<String, Object> attributes) {
        return attributes.entrySet().stream()
                .map(each -> new Attribute(
                        each.getKey(),
                        switch (each.getValue()) {
                            case Long number -> new Value(null, number.toString(), null, null);
                            case Double number -> new Value(null, null, number, null);
                            case Boolean flag -> new Value(null, null, null, flag);
                            case Object text -> new Value(text.toString(), null, null, null);
                        }))
                .toList();
    }
}
