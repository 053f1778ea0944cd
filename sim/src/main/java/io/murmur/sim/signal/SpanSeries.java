package io.murmur.sim.signal;

import io.murmur.schema.MurmurAttributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.trace.ReadableSpan;
import java.util.Collection;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.HdrHistogram.Histogram;

/**
 * The count, errors, durations and a sample of all spans with one name and kind.
 *
 * <p>The sample consists of the spans with the lowest ids. Ids are hashes, so it is random but independent of the
 * number of threads. Spans are ordered by trace id first, so the samples of different names share their traces.
 */
final class SpanSeries {
    private static final long DURATION_NANOS_MAX = 24L * 3_600 * 1_000_000_000;
    private static final int DIGITS = 2;
    private static final Comparator<AgentSpan> BY_IDS =
            Comparator.comparing(AgentSpan::getTraceId).thenComparing(AgentSpan::getSpanId);

    private final String name;
    private final SpanKind kind;
    private final Histogram durations = new Histogram(DURATION_NANOS_MAX, DIGITS);
    /** The sample, with the highest ids first. */
    private final PriorityQueue<AgentSpan> sample = new PriorityQueue<>(BY_IDS.reversed());

    private long errors;

    SpanSeries(String name, SpanKind kind) {
        this.name = name;
        this.kind = kind;
    }

    /** Counts a span that has ended. */
    void count(ReadableSpan span) {
        durations.recordValue(Math.clamp(span.getLatencyNanos(), 0, DURATION_NANOS_MAX));
        if (span.getAttribute(MurmurAttributes.ERROR_TYPE) != null) {
            errors++;
        }
    }

    /** Returns whether a span belongs in a sample of the given size. */
    boolean belongsInSample(ReadableSpan span, int size) {
        AgentSpan highest = sample.size() < size ? null : sample.peek();
        if (highest == null) {
            return true;
        }
        int order = highest.getTraceId().compareTo(span.getSpanContext().getTraceId());
        return order > 0
                || (order == 0
                        && highest.getSpanId().compareTo(span.getSpanContext().getSpanId()) > 0);
    }

    /** Adds a span to a sample of the given size. Returns how many spans were evicted. */
    int addToSample(AgentSpan span, int size) {
        sample.add(span);
        return shrink(size);
    }

    /** Trims the sample to the given size. Returns how many spans were evicted. */
    int shrink(int size) {
        int evicted = 0;
        for (; sample.size() > size; evicted++) {
            sample.remove();
        }
        return evicted;
    }

    /** Adds another thread's spans of the same name and kind. */
    void add(SpanSeries other) {
        durations.add(other.durations);
        errors += other.errors;
        sample.addAll(other.sample);
    }

    Collection<AgentSpan> sample() {
        return sample;
    }

    SpanStatistics red() {
        return new SpanStatistics(
                name,
                kind,
                durations.getTotalCount(),
                errors,
                durations.getValueAtPercentile(50),
                durations.getValueAtPercentile(99),
                durations.getMaxValue());
    }
}
