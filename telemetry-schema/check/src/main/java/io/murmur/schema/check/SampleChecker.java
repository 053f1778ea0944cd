package io.murmur.schema.check;

import io.murmur.schema.Requirement;
import io.murmur.schema.Schema;
import io.murmur.schema.Signal;
import io.murmur.schema.Stability;
import io.murmur.schema.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks samples against a schema. Immutable and thread-safe. */
public final class SampleChecker {
    private final Declarations declared;
    private final AttributeRules attributes;
    private final PresenceRules presence;
    private final Subject ofResources;

    public SampleChecker(Schema schema) {
        this.declared = new Declarations(schema);
        this.attributes = new AttributeRules(declared);
        this.presence = new PresenceRules(declared);
        this.ofResources = new Subject("resource", null, Optional.of(ofResources(schema)));
    }

    /** Returns the attributes allowed on a resource: those of the entities, and all imported ones. */
    private static List<Use> ofResources(Schema schema) {
        return Stream.concat(
                        schema.entities().stream().flatMap(entity -> entity.attributes().stream()),
                        schema.imported().stream().map(attribute -> new Use(attribute, Requirement.OPT_IN)))
                .toList();
    }

    /**
     * Checks a sample and its parts.
     *
     * @param resource the sample's resource; has no attributes if none was sent
     */
    public SampleVerdict check(Sample sample, Sample.Resource resource) {
        return switch (sample) {
            case Sample.Metric metric -> metric(metric, resource);
            case Sample.Span span -> span(span, resource);
            case Sample.Log log -> log(log, resource);
            case Sample.Resource emitted -> new SampleVerdict(emitted, List.of(), parts(emitted, ofResources));
            case Sample.Scope _,
                    Sample.Attribute _,
                    Sample.SpanEvent _,
                    Sample.SpanLink _,
                    Sample.Point _,
                    Sample.Exemplar _ -> part(sample, new Subject(null, null, Optional.empty()));
        };
    }

    private SampleVerdict metric(Sample.Metric emitted, Sample.Resource resource) {
        Signal.Metric metric = declared.metric(emitted.name());
        Subject subject = subject("metric", emitted.name(), metric);
        List<Finding> findings = new ArrayList<>();
        if (metric == null) {
            findings.add(subject.finding(FindingId.MISSING_METRIC, "Metric does not exist in the registry.", Map.of()));
        } else {
            stability(metric, "Metric", "metric_name", subject).ifPresent(findings::add);
            MetricRules.instrument(metric, emitted, subject).ifPresent(findings::add);
            MetricRules.unit(metric, declared.schema().owns(metric.name()), emitted, subject)
                    .ifPresent(findings::add);
            findings.addAll(presence.entities(metric.entities(), resource.attributes(), subject));
        }
        findings.addAll(NameRules.metric(emitted.name(), subject));
        List<SampleVerdict> points = emitted.points().stream()
                .map(point -> point(point, metric, subject))
                .toList();
        return new SampleVerdict(emitted, List.copyOf(findings), points);
    }

    private SampleVerdict point(Sample.Point emitted, Signal.@Nullable Metric metric, Subject subject) {
        List<Finding> findings =
                metric == null ? List.of() : PresenceRules.signal(metric.attributes(), emitted.attributes(), subject);
        List<SampleVerdict> parts = Stream.concat(
                        emitted.attributes().stream().map(attribute -> part(attribute, subject)),
                        emitted.exemplars().stream().map(exemplar -> part(exemplar, subject.open())))
                .toList();
        return new SampleVerdict(emitted, findings, parts);
    }

    private SampleVerdict span(Sample.Span emitted, Sample.Resource resource) {
        Signal.Span span = declared.span(emitted);
        Subject subject = subject("span", emitted.name(), span);
        List<Finding> findings = new ArrayList<>();
        if (span == null) {
            String kind = emitted.spanKind().name().toLowerCase(Locale.ROOT);
            findings.add(subject.finding(
                    FindingId.MISSING_SPAN,
                    "Span '%s' of kind '%s' does not exist in the registry.".formatted(emitted.name(), kind),
                    Map.of("span_name", emitted.name(), "span_kind", kind)));
        } else {
            findings.addAll(PresenceRules.signal(span.attributes(), emitted.attributes(), subject));
            findings.addAll(presence.entities(span.entities(), resource.attributes(), subject));
        }
        List<SampleVerdict> parts = emitted.parts().stream()
                .map(part -> switch (part) {
                    case Sample.SpanEvent event -> spanEvent(event, subject);
                    case Sample.SpanLink link -> part(link, subject.open());
                    default -> part(part, subject);
                })
                .toList();
        return new SampleVerdict(emitted, List.copyOf(findings), parts);
    }

    /** Checks a span event, which must be declared like any other event. */
    private SampleVerdict spanEvent(Sample.SpanEvent emitted, Subject span) {
        Signal.Event event = declared.event(emitted.name());
        Subject subject =
                new Subject(span.type(), span.name(), Optional.ofNullable(event).map(Signal::attributes));
        List<Finding> findings = event == null
                ? List.of(missingEvent(emitted.name(), subject))
                : PresenceRules.signal(event.attributes(), emitted.attributes(), subject);
        return new SampleVerdict(emitted, findings, parts(emitted, subject));
    }

    private SampleVerdict log(Sample.Log emitted, Sample.Resource resource) {
        Signal.Event event = declared.event(emitted.eventName());
        Subject subject = subject("log", emitted.eventName(), event);
        List<Finding> findings = new ArrayList<>();
        if (event != null) {
            stability(event, "Event", "event_name", subject).ifPresent(findings::add);
            findings.addAll(PresenceRules.signal(event.attributes(), emitted.attributes(), subject));
            findings.addAll(presence.entities(event.entities(), resource.attributes(), subject));
        } else if (!emitted.eventName().isEmpty()) {
            findings.add(missingEvent(emitted.eventName(), subject));
        }
        return new SampleVerdict(emitted, List.copyOf(findings), parts(emitted, subject));
    }

    private static Finding missingEvent(String name, Subject subject) {
        return subject.finding(
                FindingId.MISSING_EVENT, "Event '%s' does not exist in the registry.".formatted(name), Map.of());
    }

    private List<SampleVerdict> parts(Sample emitted, Subject subject) {
        return emitted.parts().stream().map(part -> part(part, subject)).toList();
    }

    private SampleVerdict part(Sample emitted, Subject subject) {
        List<Finding> findings =
                emitted instanceof Sample.Attribute attribute ? attributes.check(attribute, subject) : List.of();
        return new SampleVerdict(emitted, findings, parts(emitted, subject));
    }

    private static Subject subject(String type, String name, @Nullable Signal signal) {
        return new Subject(type, name, Optional.ofNullable(signal).map(Signal::attributes));
    }

    private static Optional<Finding> stability(Signal signal, String what, String key, Subject subject) {
        if (signal.stability() == Stability.STABLE) {
            return Optional.empty();
        }
        String stability = signal.stability().value();
        return Optional.of(subject.finding(
                FindingId.NOT_STABLE,
                "%s '%s' is not stable; stability = %s.".formatted(what, signal.name(), stability),
                Map.of(key, signal.name(), "stability", stability)));
    }
}
