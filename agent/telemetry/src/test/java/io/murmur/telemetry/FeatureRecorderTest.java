package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.schema.MurmurAttributes.AggregateOperation;
import io.murmur.schema.MurmurAttributes.CallOutcome;
import io.murmur.schema.MurmurAttributes.CallSide;
import io.murmur.schema.MurmurAttributes.CensusOutcome;
import io.murmur.schema.MurmurAttributes.CensusRejection;
import io.murmur.schema.MurmurAttributes.CheckKind;
import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.schema.MurmurAttributes.HandlerTrigger;
import io.murmur.schema.MurmurAttributes.KeyringStep;
import io.murmur.schema.MurmurAttributes.LockOperation;
import io.murmur.schema.MurmurAttributes.LockOutcome;
import io.murmur.schema.MurmurAttributes.MergingKind;
import io.murmur.schema.MurmurAttributes.MergingOutcome;
import io.murmur.schema.MurmurAttributes.QueryOutcome;
import io.murmur.schema.MurmurAttributes.QueryResponder;
import io.murmur.schema.MurmurAttributes.StreamKind;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.murmur.schema.testing.LiveCheck;
import io.murmur.telemetry.FeatureSignals.HandlerRun;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class FeatureRecorderTest {
    private static final long NANOS = 5_000_000;
    private static final SpanContext REQUEST = SpanContext.create(
            "4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7", TraceFlags.getSampled(), TraceState.getDefault());

    @RegisterExtension
    final LiveCheck live = new LiveCheck(new DerivedIds());

    /** Emits every signal of the features, including those that an entry causes. */
    static void exercise(LiveCheck live, Telemetry telemetry) {
        FeatureSignals signals = new FeatureRecorder(live.openTelemetry(), MetricSet.ALL, telemetry, SpanPolicy.all());
        Entry entry = EventSamples.entry(1, 2);
        exercise(signals);
        telemetry.record(1, 1, new Event.EntryWritten(entry));
        Stream.of(StreamKind.values()).forEach(signals.causedBy(entry)::delivered);
    }

    /** Emits every signal of the features, within a sampled request. */
    static void exercise(FeatureSignals signals) {
        try (Scope _ = Span.wrap(REQUEST).makeCurrent()) {
            for (CheckKind kind : CheckKind.values()) {
                signals.checked(kind, "web", "", NANOS);
                signals.checked(kind, "web", "timeout", NANOS);
            }
            Stream.of(HandlerTrigger.values()).forEach(on -> signals.handled(on, HandlerRun.exited(0), NANOS));
            Stream.of(HandlerRun.exited(3), HandlerRun.TIMED_OUT, HandlerRun.QUEUE_FULL)
                    .forEach(run -> signals.handled(HandlerTrigger.EVENT, run, NANOS));
            Stream.of(QueryOutcome.values()).forEach(outcome -> signals.queried(outcome, 2, NANOS));
            Stream.of(QueryResponder.values()).forEach(responder -> signals.responded(responder, NANOS));
            for (CallSide side : CallSide.values()) {
                for (CallOutcome outcome : CallOutcome.values()) {
                    String error = outcome == CallOutcome.OK ? "" : outcome.value();
                    signals.causedByRequest().begin().called(side, "llm", "research/one", outcome, error, NANOS);
                }
            }
            signals.locked(LockOperation.ACQUIRE, LockOutcome.ACQUIRED, "", NANOS);
            signals.locked(LockOperation.ACQUIRE, LockOutcome.HELD, "", NANOS);
            signals.locked(LockOperation.ACQUIRE, LockOutcome.FAILED, "no_session", NANOS);
            signals.locked(LockOperation.RELEASE, LockOutcome.RELEASED, "", NANOS);
            signals.locked(LockOperation.RELEASE, LockOutcome.NOT_HELD, "", NANOS);
            Stream.of(AggregateOperation.values()).forEach(operation -> signals.aggregated(operation, "", NANOS));
            signals.aggregated(AggregateOperation.READ, "partial", NANOS);
            Stream.of(CensusOutcome.values()).forEach(signals::censusClosed);
            Stream.of(CensusRejection.values()).forEach(signals::censusRejected);
            Stream.of(KeyringStep.values()).forEach(step -> signals.keysChanged(step, "", NANOS));
            for (MergingKind kind : MergingKind.values()) {
                Stream.of(MergingOutcome.values()).forEach(outcome -> signals.merged(kind, outcome));
            }
            signals.keysChanged(KeyringStep.USE, "cut", NANOS);
            signals.administered("unavailable", NANOS);
            Stream.of(DnsOutcome.values()).forEach(outcome -> signals.begin().resolved(outcome, "web.service.murmur."));
        }
    }

    private Telemetry telemetry(SpanPolicy policy) {
        return Telemetry.of(live.openTelemetry(), policy, FollowSettings.NONE, 42);
    }

    private FeatureSignals signals(Telemetry telemetry, MetricSet set, SpanPolicy policy) {
        return new FeatureRecorder(live.openTelemetry(), set, telemetry, policy);
    }

    @Test
    void everyCheckIsMeasuredButOnlyTheSampledShareBecomesSpans() {
        try (Telemetry telemetry = telemetry(SpanPolicy.off())) {
            FeatureSignals signals = signals(telemetry, MetricSet.ALL, SpanPolicy.share(.05));
            for (int i = 0; i < 4_000; i++) {
                signals.checked(CheckKind.TCP, "web", "", NANOS);
            }

            assertEquals(4_000, measured(MurmurMetrics.CHECK_DURATION));
            assertEquals(200, live.spans().size(), 100);
            SpanData check = live.spans().getFirst();
            assertFalse(check.getParentSpanContext().isValid());
            assertEquals(NANOS, check.getEndEpochNanos() - check.getStartEpochNanos());
        }
    }

    @Test
    void theWorkThatAnEntryCausesHasASpanExactlyIfTheEntryHasOne() {
        SpanPolicy half = SpanPolicy.share(.5);
        try (Telemetry telemetry = telemetry(half)) {
            FeatureSignals signals = signals(telemetry, MetricSet.ALL, half);
            for (int version = 1; version <= 1_000; version++) {
                Entry entry = EventSamples.entry(EventSamples.PEER, version);
                telemetry.record(1, version, new Event.EntryApplied(entry, EventSamples.PEER, 1, 1, null, false));
                signals.causedBy(entry).handled(HandlerTrigger.QUERY, HandlerRun.exited(0), NANOS);
                signals.causedBy(entry).responded(QueryResponder.HANDLER, NANOS);
            }

            List<SpanContext> entries =
                    named("process").map(SpanData::getSpanContext).toList();
            assertEquals(500, entries.size(), 100);
            assertEquals(
                    entries,
                    named("handler query").map(SpanData::getParentSpanContext).toList());
            assertEquals(
                    entries, named("query").map(SpanData::getParentSpanContext).toList());
        }
    }

    @Test
    void aQueryBelongsToItsRequestOrElseToItsEntryAndLinksToTheEntry() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            Entry entry = EventSamples.entry(1, 99);
            telemetry.record(1, 1, new Event.EntryWritten(entry));
            FeatureSignals signals =
                    signals(telemetry, MetricSet.ALL, SpanPolicy.all()).causedBy(entry);
            try (Scope _ = Span.wrap(REQUEST).makeCurrent()) {
                signals.queried(QueryOutcome.COMPLETE, 2, NANOS);
            }
            signals.queried(QueryOutcome.COMPLETE, 2, NANOS);

            SpanContext create = live.spans().getFirst().getSpanContext();
            assertEquals(
                    List.of(REQUEST, create),
                    named("query").map(SpanData::getParentSpanContext).toList());
            named("query")
                    .forEach(span ->
                            assertEquals(create, span.getLinks().getFirst().getSpanContext()));
        }
    }

    @Test
    void aDeliveryAndAHandlerHandOutTheContextOfTheirOwnSpans() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            Entry entry = EventSamples.entry(1, 99);
            telemetry.record(1, 1, new Event.EntryWritten(entry));
            FeatureSignals signals = signals(telemetry, MetricSet.ALL, SpanPolicy.all());
            String delivered = signals.causedBy(entry).delivered(StreamKind.WATCH);
            FeatureSignals handler = signals.causedBy(entry).begin();
            String inherited = handler.traceparent();
            handler.handled(HandlerTrigger.EVENT, HandlerRun.exited(0), NANOS);

            assertEquals(
                    Arrays.asList(delivered, inherited),
                    live.spans().stream()
                            .skip(1)
                            .map(span -> "00-" + span.getTraceId() + "-" + span.getSpanId() + "-01")
                            .toList());
            assertNull(signals.causedBy(EventSamples.entry(1, 100)).delivered(StreamKind.WATCH));
            assertNull(signals.causedBy(EventSamples.entry(1, 100)).begin().traceparent());
        }
    }

    @Test
    void everyCallIsMeasuredButOnlyThoseWithinTheRateOfRequestsBecomeSpans() {
        String parent = "00-" + REQUEST.getTraceId() + "-" + REQUEST.getSpanId();
        try (Telemetry telemetry =
                Telemetry.of(live.openTelemetry(), SpanPolicy.off(), new FollowSettings(1, 10, 8), 42)) {
            FeatureSignals signals = signals(telemetry, MetricSet.ALL, SpanPolicy.off());
            assertNull(signals.causedByApplication(parent + "-00").begin().traceparent());
            assertNull(signals.causedByPeer(parent + "-00", 0).begin().traceparent());
            assertNull(signals.causedByPeer("", 0).begin().traceparent());
            for (int i = 0; i < 4_000; i++) {
                signals.causedByApplication(parent + "-01")
                        .begin()
                        .called(CallSide.CALLER, "", "", CallOutcome.OK, "", NANOS);
            }

            assertEquals(4_000, measured(MurmurMetrics.CALL_DURATION));
            assertEquals(500, live.spans().size(), 499);
            assertEquals(REQUEST.getSpanId(), live.spans().getFirst().getParentSpanId());
        }
    }

    @Test
    void aLockOfAnUnsampledRequestIsMeasuredWithoutASpan() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            signals(telemetry, MetricSet.ALL, SpanPolicy.all())
                    .locked(LockOperation.ACQUIRE, LockOutcome.HELD, "", NANOS);

            assertEquals(List.of(), live.spans());
            assertEquals(1, measured(MurmurMetrics.LOCK_DURATION));
        }
    }

    @Test
    void theBasicSetHasTheSpansButNotTheHistograms() {
        try (Telemetry telemetry = telemetry(SpanPolicy.all())) {
            exercise(signals(telemetry, MetricSet.BASIC, SpanPolicy.all()));

            assertFalse(live.spans().isEmpty());
            assertEquals(0, measured(MurmurMetrics.CHECK_DURATION));
        }
    }

    private Stream<SpanData> named(String name) {
        return live.spans().stream().filter(span -> span.getName().equals(name));
    }

    private long measured(Signal.Metric metric) {
        return live.metrics().stream()
                .filter(data -> data.getName().equals(metric.name()))
                .flatMap(data -> data.getHistogramData().getPoints().stream())
                .mapToLong(HistogramPointData::getCount)
                .sum();
    }
}
