package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.telemetry.metric.EventCounts;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.Spans;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.trace.TraceIds;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;

/** A sampled flag in a datagram cannot raise an agent's span rate above its own limits. */
class FollowingProperties {
    private static final long START = 1_790_000_000_000_000_000L;
    private static final long SECOND = 1_000_000_000L;
    private static final long AGENT = 7;

    /**
     * Returns a Byzantine agent's context: often a trace id that every share samples, with arbitrary flags and hop
     * budget.
     */
    private static CreationContext forged(SeededRandom random) {
        long low = random.nextInt(2) == 0 ? 1 + random.nextInt(100) : random.nextLong() | 1;
        int flags = CreationContext.SAMPLED | 2 * random.nextInt(2);
        return new CreationContext(
                random.nextLong(), low, random.nextLong() | 1, flags, 1 + random.nextInt(CreationContext.BUDGET_MAX));
    }

    @Property(tries = 200, edgeCases = EdgeCasesMode.NONE)
    @Tag("slow")
    void forgedFlagsCannotExceedTheRateLimit(
            @ForAll long seed,
            @ForAll @DoubleRange(max = 1) double share,
            @ForAll @DoubleRange(max = 2) double perSecond,
            @ForAll @IntRange(min = 1, max = 20_000) int perSecondForged) {
        SeededRandom random = new SeededRandom(seed);
        EventCounts counts = new EventCounts();
        TraceAdmission admission = new TraceAdmission(new FollowSettings(share, perSecond, 4), counts);
        List<Long> followed = new ArrayList<>();
        long now = START;
        for (int i = 0; i < 3_000; i++) {
            now += random.nextInt((int) (2 * SECOND / perSecondForged) + 1);
            CreationContext context = forged(random);
            if (admission.follows(context, now)) {
                assertTrue(SpanPolicy.share(share).samples(context.traceLow()), "of the share");
                followed.add(now);
            }
        }
        double ceiling = TraceAdmission.CEILING * perSecond;
        double burst = perSecond == 0 ? 0 : Math.max(1, ceiling);
        for (int first = 0; first < followed.size(); first++) {
            for (int last = first; last < followed.size(); last += 1 + random.nextInt(8)) {
                double seconds = (followed.get(last) - followed.get(first)) / (double) SECOND;
                int spans = last - first + 1;
                assertTrue(spans <= burst + seconds * ceiling + 1e-6, spans + " in " + seconds + " s");
            }
        }
    }

    @Property(tries = 50, edgeCases = EdgeCasesMode.NONE)
    @Tag("slow")
    void forgedFlagsLeaveTheApplicationAPartOfItsRate(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 30) int perSecond) {
        SeededRandom random = new SeededRandom(seed);
        TraceAdmission admission = new TraceAdmission(new FollowSettings(1, perSecond, 4), new EventCounts());
        for (int i = 0; i < 1_000; i++) {
            if (admission.follows(forged(random), START)) {
                admission.onEntry(START);
            }
        }
        SpanContext application = SpanContext.createFromRemoteParent(
                "4bf92f3577b34da6a3ce929d0e0e4736",
                "00f067aa0ba902b7",
                TraceFlags.getSampled(),
                TraceState.getDefault());
        int started = 0;
        for (int i = 0; i < 100; i++) {
            started += admission.admits(application, true, START) ? 1 : 0;
        }
        assertEquals((int) Math.max(1, TraceAdmission.KEPT * perSecond), started);
    }

    @Property(tries = 50, edgeCases = EdgeCasesMode.NONE)
    void noFlagCreatesASpanWhenFollowingIsOff(@ForAll long seed) {
        SeededRandom random = new SeededRandom(seed);
        InMemorySpanExporter spans = InMemorySpanExporter.create();
        SdkTracerProvider provider = SdkTracerProvider.builder()
                .setIdGenerator(new DerivedIds())
                .addSpanProcessor(SimpleSpanProcessor.create(spans))
                .build();
        TraceAdmission admission = new TraceAdmission(FollowSettings.NONE, new EventCounts());
        Spans recorder = new Spans(SpanSink.exporting(provider.get("test"), null), SpanPolicy.all(), seed, admission);
        for (int i = 0; i < 100; i++) {
            Event event = new Event.EntryApplied(EventSamples.entry(3, 1 + i), 3, 1, 1, forged(random), false);
            recorder.record(AGENT, START + i * SECOND, event);
        }
        assertEquals(List.of(), spans.getFinishedSpanItems());
    }

    /** Every agent's application traces 100 writes a second. No receiver sheds any. */
    @Property(tries = 10)
    void onlyTheWriterShedsHoweverManyAgentsTrace(@ForAll @IntRange(min = 2, max = 100) int size) {
        List<TraceAdmission> agents = Stream.generate(
                        () -> new TraceAdmission(new FollowSettings(1, 10, 8), new EventCounts()))
                .limit(size)
                .toList();
        SeededRandom random = new SeededRandom(size);
        int traced = 0;
        for (long now = START; now < START + 5 * SECOND; now += SECOND / 100 / size) {
            TraceAdmission writer = agents.get(random.nextInt(size));
            if (writer.admits(TraceIds.root(1), true, now)) {
                traced++;
                for (TraceAdmission agent : agents) {
                    assertTrue(agent.equals(writer) || agent.follows(forged(random), now));
                    agent.onEntry(now);
                }
            }
        }
        assertTrue(traced >= 100, traced + " traces");
    }

    @Example
    void rejectsInvalidSettings() {
        assertThrows(IllegalArgumentException.class, () -> new FollowSettings(1.1, 1, 1));
        assertThrows(IllegalArgumentException.class, () -> new FollowSettings(1, -1, 1));
        assertThrows(IllegalArgumentException.class, () -> new FollowSettings(1, Double.NaN, 1));
        assertThrows(IllegalArgumentException.class, () -> new FollowSettings(1, 1, 0));
        assertThrows(IllegalArgumentException.class, () -> new FollowSettings(1, 1, 33));
    }
}
