package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.facts.FactEvent;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.election.ElectionRejection;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.spread.SpreadEvent;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Spread;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.pattern.PatternKind;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.AgentTrouble;
import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.testing.LiveCheck;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.metric.AgentSnapshot;
import io.murmur.telemetry.metric.AgentSnapshotTest;
import io.murmur.telemetry.metric.ApplicationCounts;
import io.murmur.telemetry.metric.Cells;
import io.murmur.telemetry.metric.EventCounts;
import io.murmur.telemetry.metric.FaultyGauge;
import io.murmur.telemetry.metric.Gauges;
import io.murmur.telemetry.metric.OutcomeCounts;
import io.murmur.telemetry.metric.TeamMetrics;
import io.murmur.telemetry.metric.ThreadHistograms;
import io.murmur.telemetry.rollup.RolledUpMetricsTest;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.murmur.telemetry.vocabulary.Loss;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TelemetryTest {
    private static final long AGENT = 0x0f3a9c2e11d04b77L;
    private static final long NOW = 1_790_000_000_000_000_000L;
    private static final long SEED = 42;

    @RegisterExtension
    final LiveCheck live = new LiveCheck(new DerivedIds());

    @Test
    void everyKindOfEventOfTheProtocolItselfIsAmongTheSamples() {
        assertEquals(
                records(Event.class),
                kinds(Stream.concat(EventSamples.all().stream(), EventSamples.endings().stream())
                        .toList()));
    }

    @Test
    void keyExpiryIsCountedAsAnOperationWithoutASpan() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            EventSamples.endings().forEach(event -> telemetry.record(AGENT, NOW, event));

            assertEquals(List.of(), live.spans());
            assertEquals(2, telemetry.counts().operationsWithoutSpan());
        }
    }

    @Test
    void everyKindOfEventOfTheHierarchyIsAmongTheSamples() {
        assertEquals(records(TreeEvent.class), kinds(TreeSamples.shapes()));
        assertEquals(records(ElectionEvent.class), kinds(TreeSamples.elections()));
        assertEquals(records(SpreadEvent.class), kinds(TreeSamples.spreads()));
        Set<Class<?>> sampled = kinds(Stream.concat(SwarmSamples.all().stream(), SwarmSamples.traced().stream())
                .toList());
        Stream.of(GatherEvent.class, IndexEvent.class, TopEvent.class, FactEvent.class)
                .forEach(family -> assertTrue(sampled.containsAll(records(family)), family.getName()));
    }

    private static Set<Class<?>> records(Class<?> sealed) {
        return Stream.of(sealed.getPermittedSubclasses())
                .filter(Class::isRecord)
                .collect(Collectors.toSet());
    }

    private static Set<Class<?>> kinds(List<?> events) {
        return events.stream().map(Object::getClass).collect(Collectors.toSet());
    }

    @Test
    void everyEventOfTheHierarchyIsCountedUnderItsOwnName() {
        for (Event event : TreeSamples.all()) {
            EventCounts counts = new EventCounts();
            counts.count(event);
            long counted = IntStream.range(0, Cells.COUNT)
                    .filter(cell -> counts.read(cell) > 0)
                    .count();
            assertTrue(counted > 0, event + " is in no metric");
        }
        try (Telemetry telemetry = telemetry(SpanPolicy.off())) {
            TreeSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));

            assertEquals(ElectionRejection.values().length + TreeEvent.Reason.values().length + 1, rejections());
            assertEquals(1, sum(MurmurMetrics.MULTICAST_JOBS.name()));
            assertEquals(3, sum(MurmurMetrics.MULTICAST_ENTRIES.name()));
            assertEquals(2, sum(MurmurMetrics.MULTICAST_ABANDONMENTS.name()));
            assertEquals(16, sum(MurmurMetrics.MULTICAST_ANNOUNCEMENTS.name()));
            Map<String, Long> changes = by(MurmurAttributes.HIERARCHY_CHANGE, MurmurMetrics.HIERARCHY_CHANGES.name());
            changes.values().removeIf(count -> count == 0);
            assertEquals(2, changes.remove("regrouping"));
            assertEquals(Set.of(1L), Set.copyOf(changes.values()));
            assertEquals(
                    Set.of("division", "merger", "listing", "update", "loss", "abandonment", "referral"),
                    changes.keySet());
            assertEquals(
                    Map.of("whole", 1L, "partial", 1L, "unanswered", 1L),
                    by(MurmurAttributes.COUNT_OUTCOME, MurmurMetrics.HIERARCHY_COUNTS.name()));
            Map<String, Long> steps = by(MurmurAttributes.ELECTION_STEP, MurmurMetrics.ELECTION_STEPS.name());
            assertEquals(4, steps.remove("stepped_down"), "one for each reason");
            assertEquals(Set.of(1L), Set.copyOf(steps.values()));
            assertEquals(9, steps.size());
        }
    }

    /** Returns the number of rejection series with a count of one. */
    private long rejections() {
        return points(MurmurMetrics.HIERARCHY_REFUSALS.name()).stream()
                .filter(point -> point.getValue() == 1)
                .count();
    }

    @Test
    void aWonElectionIsASpanAsLongAsTheCandidacyAndItsLogEventBelongsToIt() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            TreeEvent won = new TreeEvent.Elected(1, TreeSamples.GROUP, new ElectionEvent.BecameLeader(4, 70_000));
            telemetry.record(AGENT, NOW, won);

            SpanData election = live.spans().getFirst();
            assertEquals("election", election.getName());
            assertEquals(70_000, election.getEndEpochNanos() - election.getStartEpochNanos());
            LogRecordData event = live.events().getFirst();
            assertEquals(election.getSpanId(), event.getSpanContext().getSpanId());
            assertEquals("7cc33f937410699f", event.getAttributes().get(MurmurAttributes.GROUP_ID));
        }
    }

    @Test
    void everyTreeEventIsASpanAndMajorChangesAreAlsoLogEvents() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            TreeSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));

            assertEquals(TreeSamples.all().size(), live.spans().size());
            assertEquals(0, telemetry.counts().operationsWithoutSpan());
            Set<String> exported = live.events().stream()
                    .map(event -> event.getSpanContext().getSpanId())
                    .collect(Collectors.toSet());
            assertEquals(
                    Set.of(
                            "election",
                            "change leadership",
                            "change regrouping",
                            "change division",
                            "change merger",
                            "change loss",
                            "change abandonment"),
                    live.spans().stream()
                            .filter(span -> exported.contains(span.getSpanId()))
                            .map(SpanData::getName)
                            .collect(Collectors.toSet()));
        }
    }

    @Test
    void theWholeRegistryIsEmittedAndNothingElse() {
        FollowSettings following = new FollowSettings(.5, 1.0 / TraceAdmission.CEILING, 4);
        try (Telemetry telemetry = Telemetry.of(live.openTelemetry(), SpanPolicy.all(), following, SEED);
                var _ = new TeamMetrics(
                        Instrumentation.meter(live.openTelemetry()),
                        () -> List.of(new TeamMetrics.Reading("research", 1, 9, 3, 1, 5L, 2L)))) {
            Stream.of(EventSamples.all(), EventSamples.traced(), TreeSamples.all(), SwarmSamples.all())
                    .forEach(events -> events.forEach(event -> telemetry.record(AGENT, NOW, event)));
            Stream.of(SwarmSamples.traced(), DecisionSamples.all(), DecisionSamples.census())
                    .forEach(events -> events.forEach(event -> telemetry.record(AGENT, NOW, event)));
            telemetry.record(AGENT, NOW, new CollectionEvent.Reconciled(2, List.of(EventSamples.entry(AGENT, 1))));
            exerciseHost(telemetry);
            FeatureRecorderTest.exercise(live, telemetry);
            LedgerSignalsTest.exercise(live, true);
            RolledUpMetricsTest.exportOfASickAgent().forEach(live::check);
            live.check(new AgentResource(AGENT, "cup", "kitchen", "1").resource());

            assertEquals(List.of(), live.coverage().missing());
            assertEquals(1.0, live.coverage().share());
        }
    }

    private static <E extends Enum<E>> Map<E, Long> onceEach(Class<E> outcomes) {
        OutcomeCounts<E> counts = new OutcomeCounts<>(outcomes);
        EnumSet.allOf(outcomes).forEach(counts::add);
        return counts.snapshot();
    }

    private static void exerciseHost(Telemetry telemetry) {
        List<Pattern> patterns = Stream.of(PatternKind.values())
                .map(kind -> new Pattern(kind, "load", 12, AGENT))
                .toList();
        telemetry.observeApplications(() -> new ApplicationCounts(
                onceEach(ServiceHealth.class), onceEach(HandlerOutcome.class), onceEach(DnsOutcome.class)));
        telemetry.observePatterns(() -> patterns);
        patterns.forEach(pattern -> telemetry.patternDetected(NOW, pattern));
        telemetry.counts().sent(100);
        telemetry.counts().received(200);
        for (Loss loss : Loss.values()) {
            telemetry.counts().unsent(loss);
            telemetry.counts().dropped(50, loss);
        }
        AgentSnapshot.Group group = new AgentSnapshot.Group(9, true, List.of(new AgentSnapshot.Term(0, 9, 4)));
        List<Member> dead = List.of(AgentSnapshotTest.member(3, Status.DEAD));
        telemetry.observeState(() -> new AgentSnapshot(3, 300, Map.of(Status.ALIVE, 2), dead, group));
        telemetry.observeTroubles(() -> Set.of(AgentTrouble.values()));
        telemetry.observeSwarm(SwarmSamples::reading);
        telemetry.observeHorizon(() -> 60);
        telemetry.observeCapacity(() -> new Gauges.Use(1 << 20, 0.5, 2, 0));
        telemetry.observeFaulty(() -> List.of(new FaultyGauge.Faulty(EventSamples.PEER, "", "")));
        telemetry.observeDecisions(DecisionSamples::view);
        telemetry.observePassport(() -> 604_800);
    }

    @Test
    void everyEventIsCountedAndBecomesOneSpanWhenAllAreSampled() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            List<Event> events = EventSamples.all();
            events.forEach(event -> telemetry.record(AGENT, NOW, event));

            assertEquals(events.size(), telemetry.counts().operations());
            assertEquals(events.size(), live.spans().size());
        }
    }

    @Test
    void emitsLogEventsButNoSpansWhenSamplingIsOff() {
        try (Telemetry telemetry = telemetry(SpanPolicy.off())) {
            EventSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));

            assertEquals(List.of(), live.spans());
            assertFalse(live.events().isEmpty());
        }
    }

    @Test
    void bothEndsOfAnExchangeAreInOneTraceThoughNoDatagramCarriesIt() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            telemetry.record(EventSamples.PEER, NOW, new Event.DigestHandled(7, AGENT, Event.Agreement.SAME));
            telemetry.record(
                    AGENT, NOW + 9, new Event.ExchangeCompleted(7, EventSamples.PEER, Event.Agreement.SAME, 1_000));

            SpanData client = span(SpanKind.CLIENT);
            SpanData server = span(SpanKind.SERVER);
            assertEquals(client.getTraceId(), server.getTraceId());
            assertEquals(client.getSpanId(), server.getParentSpanId());
            assertTrue(server.getParentSpanContext().isRemote());
            assertEquals(1_000, client.getEndEpochNanos() - client.getStartEpochNanos());
        }
    }

    @Test
    void applyingAnEntryContinuesTheWritersTrace() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            Entry entry = EventSamples.entry(AGENT, 99);
            telemetry.record(AGENT, NOW, new Event.EntryWritten(entry));
            telemetry.record(1, NOW + 5, new Event.EntryApplied(entry, AGENT, 1, 5, null, false));
            telemetry.record(2, NOW + 8, new Event.EntryApplied(entry, 1, 2, 8, null, false));

            String writer = span(SpanKind.PRODUCER).getSpanId();
            List<SpanData> all = live.spans();
            assertEquals(1, all.stream().map(SpanData::getTraceId).distinct().count());
            assertEquals(3, all.stream().map(SpanData::getSpanId).distinct().count());
            assertEquals(
                    2,
                    all.stream()
                            .filter(one -> one.getParentSpanId().equals(writer))
                            .count());
        }
    }

    @Test
    void bothEndsOfAnExchangeSampleTheSameTraces() {
        try (Telemetry telemetry = telemetry(SpanPolicy.share(0.25))) {
            for (int exchange = 0; exchange < 4_000; exchange++) {
                Event.Agreement same = Event.Agreement.SAME;
                telemetry.record(AGENT, NOW, new Event.ExchangeCompleted(exchange, EventSamples.PEER, same, 1));
                telemetry.record(EventSamples.PEER, NOW, new Event.DigestHandled(exchange, AGENT, same));
            }

            Set<String> traces = live.spans().stream().map(SpanData::getTraceId).collect(Collectors.toSet());
            assertEquals(2 * traces.size(), live.spans().size());
            assertEquals(1_000, traces.size(), 150);
        }
    }

    @Test
    void idsDependOnNothingButTheRun() {
        Set<String> ids = new HashSet<>();
        for (int run = 0; run < 2; run++) {
            try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
                EventSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));
                TreeSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));
            }
            live.spans().forEach(one -> ids.add(one.getTraceId() + one.getSpanId()));
        }

        assertTrue(2 * ids.size() <= live.spans().size());
    }

    @Test
    void aLogEventBelongsToTheSpanOfItsChange() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            telemetry.record(AGENT, NOW, new Event.MemberChanged(EventSamples.member(Status.DEAD), Status.SUSPECT));

            LogRecordData event = live.events().getFirst();
            assertEquals(
                    live.spans().getFirst().getSpanId(), event.getSpanContext().getSpanId());
            assertEquals(NOW, event.getTimestampEpochNanos());
            assertEquals("dead", event.getAttributes().get(MurmurAttributes.MEMBER_STATE));
        }
    }

    @Test
    void theNumberOfSeriesStaysWithinItsBound() {
        FollowSettings following = new FollowSettings(.5, 1.0 / TraceAdmission.CEILING, 4);
        try (Telemetry telemetry = Telemetry.of(live.openTelemetry(), SpanPolicy.off(), following, SEED)) {
            EventSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));
            EventSamples.traced().forEach(event -> telemetry.record(AGENT, NOW, event));
            TreeSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));
            SwarmSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));
            DecisionSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));
            exerciseHost(telemetry);
            long series = live.metrics().stream()
                    .mapToLong(metric -> metric.getData().getPoints().size())
                    .sum();

            assertTrue(series <= Telemetry.seriesMax(), series + " of " + Telemetry.seriesMax());
            int unseen = 2 * 8 + AgentSnapshot.DEAD_MAX; // unused election and term levels, and most dead members
            assertTrue(series >= Telemetry.seriesMax() - unseen, series + " of " + Telemetry.seriesMax());
        }
    }

    @Test
    void countsOfSeveralThreadsAreExportedAsOneSum() {
        ThreadHistograms histograms = new ThreadHistograms(2);
        List<Telemetry> threads = Telemetry.forThreads(histograms, live.openTelemetry(), SpanPolicy.off(), SEED);
        try (Telemetry first = threads.getFirst()) {
            first.record(AGENT, NOW, new Event.RoundStarted(3, 2));
            threads.getLast().record(AGENT, NOW, new Event.RoundStarted(2, 0));

            assertEquals(2, sum(MurmurMetrics.GOSSIP_ROUNDS.name()));
            assertEquals(5, sum(MurmurMetrics.GOSSIP_CONTACTS.name()));
        }
    }

    /** The SDK's histograms are the oracle. */
    @Test
    void propagationExcludesUnknownHopsAndCatchingUpButNotLateRepairs() {
        Entry entry = EventSamples.entry(EventSamples.PEER, 1);
        long second = 1_000_000_000;
        try (Telemetry telemetry = telemetry(SpanPolicy.off())) {
            telemetry.record(AGENT, NOW, new Event.EntryApplied(entry, 1, 2, second, null, false));
            for (long age : List.of(20, 3_600)) {
                telemetry.record(
                        AGENT,
                        NOW + 60 * second,
                        new Event.EntryApplied(entry, 1, Spread.HOPS_UNKNOWN, age * second, null, false));
            }
            assertEquals(21, histogramSum("murmur.gossip.propagation.delay"), 1e-9);
            assertEquals(2, histogramSum("murmur.gossip.propagation.hops"));
        }
    }

    private double histogramSum(String name) {
        return live.metrics().stream()
                .filter(metric -> metric.getName().equals(name))
                .flatMap(metric -> metric.getHistogramData().getPoints().stream())
                .mapToDouble(HistogramPointData::getSum)
                .sum();
    }

    @Test
    void perThreadHistogramsMatchTheSdks() {
        ThreadHistograms histograms = new ThreadHistograms(3);
        List<Telemetry> threads = Telemetry.forThreads(histograms, OpenTelemetry.noop(), SpanPolicy.off(), SEED);
        try (Telemetry one = telemetry(SpanPolicy.off())) {
            List<Event> events = new ArrayList<>(EventSamples.all());
            events.addAll(TreeSamples.all());
            events.addAll(SwarmSamples.all());
            for (int i = 1; i <= 1_000; i++) {
                Event.Agreement agreement = i % 3 == 0 ? Event.Agreement.SAME : Event.Agreement.DIFFERENT;
                events.add(new Event.ExchangeCompleted(i, EventSamples.PEER, agreement, 17L * i * i));
                events.add(
                        new Event.EntryApplied(EventSamples.entry(AGENT, i), AGENT, i % 40, i * 100_000L, null, false));
            }
            for (int i = 0; i < events.size(); i++) {
                one.record(AGENT, NOW, events.get(i));
                threads.get(i % 3).record(AGENT, NOW, events.get(i));
            }
            List<MetricData> expected = live.metrics().stream()
                    .filter(metric -> metric.getType() == MetricDataType.HISTOGRAM)
                    .toList();
            Map<String, MetricData> exported = histograms
                    .produce(expected.getFirst().getResource())
                    .stream()
                    .collect(Collectors.toMap(MetricData::getName, metric -> metric));

            assertEquals(exported.size(), expected.size());
            expected.forEach(metric -> {
                MetricData ours = Objects.requireNonNull(exported.get(metric.getName()));
                live.check(ours);
                assertEquals(metric.getUnit(), ours.getUnit());
                assertEquals(metric.getDescription(), ours.getDescription());
                assertEquals(metric.getInstrumentationScopeInfo(), ours.getInstrumentationScopeInfo());
                assertEquals(bySeries(metric), bySeries(ours));
            });
        }
    }

    private static Map<Attributes, String> bySeries(MetricData metric) {
        return metric.getHistogramData().getPoints().stream()
                .collect(Collectors.toMap(
                        HistogramPointData::getAttributes,
                        point -> String.format(
                                "%s %s %.9f %.9f %.9f",
                                point.getBoundaries(),
                                point.getCounts(),
                                point.getSum(),
                                point.getMin(),
                                point.getMax())));
    }

    @Test
    void countersAreExportedFromZero() {
        String probes = MurmurMetrics.PROBES.name();
        try (Telemetry telemetry = telemetry(SpanPolicy.off())) {
            assertEquals(0, sum(probes));
            assertEquals(
                    Set.of("direct", "indirect", "failed"),
                    by(MurmurAttributes.PROBE_OUTCOME, probes).keySet());

            EventSamples.all().forEach(event -> telemetry.record(AGENT, NOW, event));
            assertTrue(sum(probes) > 0);
        }
    }

    private Telemetry telemetry(SpanPolicy policy) {
        return Telemetry.of(live.openTelemetry(), policy, FollowSettings.NONE, SEED);
    }

    private SpanData span(SpanKind kind) {
        return live.spans().stream()
                .filter(one -> one.getKind() == kind)
                .findFirst()
                .orElseThrow();
    }

    private long sum(String metric) {
        return points(metric).stream().mapToLong(LongPointData::getValue).sum();
    }

    private Map<String, Long> by(AttributeKey<String> key, String metric) {
        return points(metric).stream()
                .collect(Collectors.toMap(point -> point.getAttributes().get(key), LongPointData::getValue));
    }

    private Collection<LongPointData> points(String metric) {
        MetricData data = live.metrics().stream()
                .filter(one -> one.getName().equals(metric))
                .findFirst()
                .orElseThrow();
        return data.getLongSumData().getPoints();
    }
}
