package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.LedgerCause;
import io.murmur.schema.testing.LiveCheck;
import io.murmur.telemetry.metric.LedgerGauges;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LedgerSignalsTest {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String REQUEST = "00f067aa0ba902b7";

    @RegisterExtension
    final LiveCheck live = new LiveCheck();

    /** Emits every signal of the ledger. */
    static void exercise(LiveCheck live, boolean traces) {
        LedgerSignals signals = new LedgerSignals(
                live.openTelemetry(),
                traces ? SpanSink.exporting(Instrumentation.tracer(live.openTelemetry()), null) : null);
        var work = new LedgerSignals.Work(2, 70, 5_000, List.of("00-" + TRACE + "-" + REQUEST + "-01", "no context"));
        signals.requested(1_000, "");
        signals.requested(1_000, "unavailable");
        signals.leaderChanged(2);
        signals.moved(2);
        signals.repaired(2);
        signals.committed(work);
        signals.applied(work);
        var replica = new LedgerGauges.OfReplica(2, true, 3, 70, 69, 1_000, 900, 1, 0);
        try (var _ =
                signals.registerGauges(() -> new LedgerGauges.Reading(List.of(replica), Set.of(LedgerCause.STORAGE)))) {
            live.metrics();
        }
    }

    @Test
    void replicationBelongsToTheSpanOfItsRequest() {
        exercise(live, true);

        assertEquals(
                List.of("replicate", "apply"),
                live.spans().stream().map(SpanData::getName).toList());
        for (SpanData span : live.spans()) {
            assertEquals(TRACE, span.getTraceId());
            assertEquals(REQUEST, span.getParentSpanId());
            assertEquals(5_000, span.getEndEpochNanos() - span.getStartEpochNanos());
            assertEquals(2, span.getAttributes().get(MurmurAttributes.LEDGER_SHARD));
            assertEquals(70, span.getAttributes().get(MurmurAttributes.LEDGER_INDEX));
        }
    }

    @Test
    void recordsNoSpanWhenTracesAreOff() {
        exercise(live, false);

        assertEquals(List.of(), live.spans());
    }
}
