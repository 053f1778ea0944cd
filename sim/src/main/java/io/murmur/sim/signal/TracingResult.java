package io.murmur.sim.signal;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;

/**
 * The accounting of a run's operations and spans.
 *
 * @param mode the tracing mode
 * @param operations operations of all agents, as counted by the engine
 * @param counted operations counted by the metrics
 * @param operationsWithoutSpan operations that did not become a span
 * @param operationsExempt operations that need no span even in the mode {@code all}, such as expiry
 * @param spansCreated spans that the SDK started
 * @param spansEnded spans that the SDK ended
 * @param spansExported spans that a receiver accepted
 * @param spansDropped spans selected for export that the receiver did not accept
 * @param spansAggregated spans that appear only in {@code red}
 * @param red rate, errors and duration by span name and kind, most frequent first
 * @param metrics the final metrics; empty if tracing is off or they were exported to a receiver
 */
public record TracingResult(
        TracingMode mode,
        long operations,
        @JsonIgnore long counted,
        long operationsWithoutSpan,
        @JsonIgnore long operationsExempt,
        long spansCreated,
        long spansEnded,
        long spansExported,
        long spansDropped,
        long spansAggregated,
        @JsonProperty("spans") List<SpanStatistics> red,
        List<Metric> metrics) {
    public TracingResult {
        red = List.copyOf(red);
        metrics = List.copyOf(metrics);
    }

    /** Returns the result of a run without tracing. */
    public static TracingResult off(long operations) {
        return new TracingResult(
                TracingMode.OFF, operations, operations, operations, 0, 0, 0, 0, 0, 0, List.of(), List.of());
    }

    /** Describes each count that does not balance. Empty in a correct run. */
    public List<String> discrepancies() {
        List<String> found = new ArrayList<>();
        equal(found, operations, "operations", counted, "counted by the metrics");
        equal(
                found,
                operations,
                "operations",
                operationsWithoutSpan + spansCreated,
                "were recorded with or without a span");
        equal(found, spansCreated, "spans were created", spansEnded, "ended");
        equal(
                found,
                spansEnded,
                "spans ended",
                spansExported + spansDropped + spansAggregated,
                "were exported, dropped or aggregated");
        equal(
                found,
                spansEnded,
                "spans ended",
                red.stream().mapToLong(SpanStatistics::count).sum(),
                "are in the statistics by name");
        switch (mode) {
            case OFF, COUNTED -> equal(found, spansCreated, "spans were created", 0, "were expected");
            case SAMPLED -> {}
            case ALL -> {
                if (operationsWithoutSpan > operationsExempt) {
                    found.add(operationsWithoutSpan + " operations had no span, but only " + operationsExempt
                            + " need none");
                }
            }
        }
        return found;
    }

    private static void equal(List<String> found, long one, String what, long other, String how) {
        if (one != other) {
            found.add(one + " " + what + ", but " + other + " " + how);
        }
    }
}
