package io.murmur.schema.check;

import io.murmur.schema.Attribute;
import io.murmur.schema.Schema;
import io.murmur.schema.Signal;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Aggregates verdicts into Weaver's statistics, in bounded memory. Weaver calls a sample an <em>entity</em> and a
 * finding an <em>advice</em>.
 */
public final class Statistics {
    private final NameCounts samples = new NameCounts();
    private final NameCounts levels = new NameCounts();
    private final NameCounts highest = new NameCounts();
    private final NameCounts ids = new NameCounts();
    private final NameCounts messages = new NameCounts();
    private final NameCounts attributes = new NameCounts();
    private final NameCounts otherAttributes = new NameCounts();
    private final NameCounts metrics = new NameCounts();
    private final NameCounts otherMetrics = new NameCounts();
    private final NameCounts events = new NameCounts();
    private final NameCounts otherEvents = new NameCounts();
    private long withoutFinding;

    public Statistics(Schema schema) {
        schema.attributes().values().stream().map(Attribute::name).forEach(attributes::declare);
        schema.metrics().stream().map(Signal::name).forEach(metrics::declare);
        schema.events().stream().map(Signal::name).forEach(events::declare);
    }

    /** Adds a verdict and those of its parts. */
    public void add(SampleVerdict verdict) {
        verdict.all().forEach(this::one);
    }

    private void one(SampleVerdict verdict) {
        samples.count(verdict.sample().kind());
        for (Finding finding : verdict.findings()) {
            levels.count(finding.level().value());
            ids.count(finding.id().value());
            messages.count(finding.message());
        }
        verdict.highest().ifPresentOrElse(level -> highest.count(level.value()), () -> withoutFinding++);
        switch (verdict.sample()) {
            case Sample.Attribute emitted -> see(emitted.name(), attributes, otherAttributes);
            case Sample.Metric emitted -> see(emitted.name(), metrics, otherMetrics);
            case Sample.Log emitted
            when !emitted.eventName().isEmpty() -> see(emitted.eventName(), events, otherEvents);
            default -> {
                // Other samples are not counted by name.
            }
        }
    }

    private static void see(String name, NameCounts registry, NameCounts others) {
        (registry.knows(name) ? registry : others).count(name);
    }

    /** Returns the number of findings at a level. */
    public long findings(Level level) {
        return levels.view().getOrDefault(level.value(), 0L);
    }

    /** Returns the number of samples, including nested ones. */
    public long total() {
        return samples.total();
    }

    /**
     * Returns the fraction of declared attributes, metrics and events that were seen, 0 to 1. {@link Coverage} also
     * includes spans.
     */
    public double registryCoverage() {
        long all = attributes.size() + metrics.size() + events.size();
        return all == 0 ? 0 : (double) (attributes.seen() + metrics.seen() + events.seen()) / all;
    }

    /** Returns all statistics, keyed by their names in Weaver's report. */
    public Map<String, Object> named() {
        Map<String, Object> named = new LinkedHashMap<>();
        named.put("total_entities", samples.total());
        named.put("total_entities_by_type", samples.view());
        named.put("total_advisories", levels.total());
        named.put("advice_level_counts", levels.view());
        named.put("highest_advice_level_counts", highest.view());
        named.put("no_advice_count", withoutFinding);
        named.put("advice_type_counts", ids.view());
        named.put("advice_message_counts", messages.view());
        named.put("seen_registry_attributes", attributes.view());
        named.put("seen_non_registry_attributes", otherAttributes.view());
        named.put("seen_registry_metrics", metrics.view());
        named.put("seen_non_registry_metrics", otherMetrics.view());
        named.put("seen_registry_events", events.view());
        named.put("seen_non_registry_events", otherEvents.view());
        named.put("registry_coverage", registryCoverage());
        return named;
    }
}
