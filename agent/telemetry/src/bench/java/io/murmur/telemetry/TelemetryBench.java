package io.murmur.telemetry;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.telemetry.metric.EventCounts;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.Spans;
import io.murmur.telemetry.trace.TraceAdmission;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the cost of one event: counted only, with histograms, and with an unsampled or sampled span. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class TelemetryBench {
    private static final int MASK = 15;

    private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
            .setMeterProvider(SdkMeterProvider.builder()
                    .registerMetricReader(InMemoryMetricReader.create())
                    .build())
            .setTracerProvider(
                    SdkTracerProvider.builder().setIdGenerator(new DerivedIds()).build())
            .build();
    private final EventCounts counts = new EventCounts();
    private final Telemetry off = Telemetry.of(sdk, SpanPolicy.off(), FollowSettings.NONE, 1);
    private final Telemetry all = Telemetry.of(sdk, SpanPolicy.all(), FollowSettings.NONE, 1);
    private final TraceAdmission admission = new TraceAdmission(FollowSettings.NONE, counts);
    private final Spans unsampled =
            new Spans(SpanSink.exporting(sdk.getTracer("bench"), null), SpanPolicy.share(1e-12), 1, admission);
    private final Event traced = new Event.EntryApplied(
            EventSamples.entry(3, 6), 9, 4, 1_000_000, new CreationContext(1, 2, 3, CreationContext.SAMPLED, 4), false);
    /** The event types that dominate a run, in roughly their real proportions. */
    private final Event[] events = new Event[MASK + 1];

    private int next;

    @Setup
    public void mix() {
        List<Event> frequent = List.of(
                new Event.ExchangeCompleted(8, 9, Event.Agreement.SAME, 1_500_000),
                new Event.DigestHandled(9, 9, Event.Agreement.SAME),
                new Event.ExchangeCompleted(8, 9, Event.Agreement.DIFFERENT, 1_500_000),
                new Event.DigestHandled(9, 9, Event.Agreement.DIFFERENT),
                new Event.RoundStarted(3, 2),
                new Event.EntryIgnored(EventSamples.entry(3, 4), 9, Event.IgnoreReason.DUPLICATE, null, false),
                new Event.EntryApplied(EventSamples.entry(3, 5), 9, 4, 1_000_000, null, false),
                new Event.ProbeCompleted(9, Event.ProbeOutcome.DIRECT, 1_000_000));
        for (int i = 0; i <= MASK; i++) {
            events[i] = frequent.get(i % frequent.size());
        }
    }

    private Event event() {
        return events[next++ & MASK];
    }

    @Benchmark
    public Object nothing() {
        return event();
    }

    @Benchmark
    public Object counted() {
        Event event = event();
        counts.count(event);
        return event;
    }

    @Benchmark
    public Object unsampledSpan() {
        return unsampled.record(7, next, event());
    }

    @Benchmark
    public Object contextNotFollowed() {
        return unsampled.record(7, next++, traced);
    }

    @Benchmark
    public Object everythingButSpans() {
        Event event = event();
        off.record(7, next, event);
        return event;
    }

    @Benchmark
    public Object everythingAndSpans() {
        Event event = event();
        all.record(7, next, event);
        return event;
    }
}
