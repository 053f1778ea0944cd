package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.index.LookupStatus.Freshness;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.murmur.schema.testing.LiveCheck;
import io.murmur.telemetry.metric.Cells;
import io.murmur.telemetry.metric.Counters;
import io.murmur.telemetry.metric.EventCounts;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the signals of gathers, lookups, the top, facts and legacy agents. */
class SwarmTelemetryTest {
    private static final long NOW = 1_790_000_000_000_000_000L;

    @RegisterExtension
    final LiveCheck live = new LiveCheck(new DerivedIds());

    private Telemetry recording(List<Event> events) {
        Telemetry telemetry = Telemetry.of(live.openTelemetry(), SpanPolicy.all(), FollowSettings.NONE, 42);
        events.forEach(event -> telemetry.record(1, NOW, event));
        return telemetry;
    }

    @Test
    void everyEventIsInExactlyOneCounterAndIsOneSpan() {
        for (Event event : SwarmSamples.all()) {
            assertEquals(1, countedCells(event), event::toString);
        }
        try (Telemetry _ = recording(SwarmSamples.all())) {
            assertEquals(SwarmSamples.all().size(), live.spans().size());
        }
    }

    @Test
    void anEventOfAnUnknownExtensionIsAnOperationInNoMetricAndNoSpan() {
        Event unknown = new Event.Extended() {};
        try (Telemetry telemetry = recording(List.of(unknown))) {
            assertEquals(0, countedCells(unknown));
            assertEquals(1, telemetry.counts().operationsWithoutSpan());
            assertEquals(List.of(), live.events());
        }
    }

    private static long countedCells(Event event) {
        EventCounts counts = new EventCounts();
        counts.count(event);
        return IntStream.range(0, Cells.COUNT)
                .filter(cell -> counts.read(cell) > 0)
                .count();
    }

    @Test
    void aMemberThatFollowsTheWinnerIsInTheTraceOfItsElection() {
        try (Telemetry telemetry =
                recording(List.of(new TreeEvent.Elected(0, 9, new ElectionEvent.BecameLeader(4, 1))))) {
            telemetry.record(2, NOW + 1, new TreeEvent.Elected(0, 9, new ElectionEvent.Followed(4, 1)));

            assertEquals(
                    live.spans().getFirst().getTraceId(), live.spans().getLast().getTraceId());
            assertEquals(
                    live.spans().getFirst().getSpanId(), live.spans().getLast().getParentSpanId());
        }
    }

    @Test
    void aGatherIsASpanWithItsDurationAndCoverage() {
        GatherQuery<?> members = SwarmSamples.queries().getFirst();
        try (Telemetry _ = recording(List.of(SwarmSamples.gather(members, Gathered.Outcome.PARTIAL)))) {
            SpanData span = live.spans().getFirst();
            assertEquals("gather members", span.getName());
            assertEquals(SwarmSamples.NANOS, span.getEndEpochNanos() - span.getStartEpochNanos());
            assertEquals(1_000, span.getAttributes().get(MurmurAttributes.COVERAGE_AGENTS));
            assertEquals(8, span.getAttributes().get(MurmurAttributes.COVERAGE_GROUPS));
            assertEquals(1, span.getAttributes().get(MurmurAttributes.COVERAGE_MISSING_GROUPS));
            assertEquals(3, span.getAttributes().get(MurmurAttributes.COVERAGE_MISSING_AGENTS));
            assertEquals(Map.of("partial", 1L), counted(MurmurMetrics.GATHERS));
        }
    }

    @Test
    void onlyTheFirstAnswerOfASubscriptionIsALookup() {
        Event update = SwarmSamples.answer(false, SwarmSamples.WHOLE, Freshness.CURRENT);
        Event first = SwarmSamples.answer(true, SwarmSamples.PARTIAL, Freshness.CURRENT);
        try (Telemetry _ = recording(List.of(first, update))) {
            assertEquals(
                    List.of("lookup", "change subscription"),
                    live.spans().stream().map(SpanData::getName).toList());
            assertEquals(Map.of("partial", 1L), counted(MurmurMetrics.LOOKUPS));
            assertEquals(Map.of("updated", 1L), counted(MurmurMetrics.SUBSCRIPTION_CHANGES));
        }
    }

    @Test
    void simultaneousChangesHaveDistinctTracesAndOnlyTheTopLeaderEmitsLogEvents() {
        try (Telemetry _ = recording(SwarmSamples.changes())) {
            assertEquals(
                    SwarmSamples.changes().size(),
                    live.spans().stream().map(SpanData::getTraceId).distinct().count());
            assertEquals(2, live.events().size(), "a generation and a dissolution");
            assertEquals(2, live.events().getFirst().getAttributes().get(MurmurAttributes.SWARM_GENERATION));
            assertEquals(Map.of("dropped", 3L, "rewritten", 2L), counted(MurmurMetrics.FACTS));
        }
    }

    @Test
    void lostGroupsHaveASeriesOnlyWhileThereAreAny() {
        try (Telemetry telemetry = recording(List.of())) {
            assertEquals(List.of(), points(MurmurMetrics.HIERARCHY_LOST_GROUPS));
            telemetry.observeSwarm(SwarmSamples::reading);
            assertEquals(
                    2, points(MurmurMetrics.HIERARCHY_LOST_GROUPS).getFirst().getValue());
        }
    }

    @Test
    void theBasicSetHasOnlyTheOutcomesOfGathersThatOccurred() {
        EventCounts counts = new EventCounts();
        try (Counters _ = new Counters(Instrumentation.meter(live.openTelemetry()), MetricSet.BASIC, List.of(counts))) {
            assertEquals(List.of(), points(MurmurMetrics.GATHERS));
            counts.count(SwarmSamples.gather(SwarmSamples.queries().getFirst(), Gathered.Outcome.THROTTLED));
            assertEquals(1, points(MurmurMetrics.GATHERS).size());
            assertEquals(Map.of("throttled", 1L), counted(MurmurMetrics.GATHERS));
        }
    }

    private List<LongPointData> points(Signal.Metric metric) {
        return live.metrics().stream()
                .filter(data -> data.getName().equals(metric.name()))
                .flatMap(data -> data.getData().getPoints().stream())
                .map(LongPointData.class::cast)
                .toList();
    }

    /** Returns the counts above zero of a counter with one attribute, by that attribute's value. */
    private Map<Object, Long> counted(Signal.Metric metric) {
        return points(metric).stream()
                .filter(point -> point.getValue() > 0)
                .collect(Collectors.toMap(
                        point -> point.getAttributes()
                                .asMap()
                                .values()
                                .iterator()
                                .next(),
                        LongPointData::getValue));
    }
}
