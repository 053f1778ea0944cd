package io.murmur.sim.signal;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for every span of a run on the thread that ended it: counts it, aggregates it by name and kind, and exports
 * it if the mode requires. State is thread-local to avoid contention, and is merged at the end of the run.
 */
final class SpanAccounting implements SpanProcessor {
    /** The maximum number of sampled spans per name and kind. */
    static final int SAMPLE_PER_NAME = 100;
    /** The maximum number of sampled spans in total. */
    static final int SAMPLE_MAX = 2_000;

    private static final int BATCH = 512;

    private final boolean sampling;
    private final @Nullable BlockingExporter exporter;
    private final IntFunction<Resource> resources;
    private final long shiftNanos;
    private final Queue<ThreadState> states = new ConcurrentLinkedQueue<>();
    private final ThreadLocal<ThreadState> local = ThreadLocal.withInitial(this::open);

    /** The counters and pending spans of one thread. */
    private static final class ThreadState {
        private final SpanTable table = new SpanTable();
        private List<SpanData> batch = new ArrayList<>();
        private int agent;
        private long created;
        private long ended;
        private long aggregated;
    }

    /** Sums over all threads. */
    record Balance(long created, long ended, long exported, long dropped, long aggregated, List<SpanStatistics> red) {}

    /**
     * Creates the processor.
     *
     * @param mode determines whether all spans or only a sample are exported
     * @param exporter receives the spans; null if there is no receiver
     * @param resources returns the resource of the agent with a given index
     * @param shiftNanos added to the times of exported spans
     */
    SpanAccounting(
            TracingMode mode, @Nullable BlockingExporter exporter, IntFunction<Resource> resources, long shiftNanos) {
        this.sampling = mode == TracingMode.ALL;
        this.exporter = exporter;
        this.resources = resources;
        this.shiftNanos = shiftNanos;
    }

    private ThreadState open() {
        ThreadState state = new ThreadState();
        states.add(state);
        return state;
    }

    /** Attributes this thread's spans to the given agent until the next call. */
    void agent(int index) {
        local.get().agent = index;
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {
        local.get().created++;
    }

    @Override
    public boolean isStartRequired() {
        return true;
    }

    @Override
    public void onEnd(ReadableSpan span) {
        ThreadState state = local.get();
        state.ended++;
        SpanSeries series = state.table.of(span.getKind(), span.getName());
        series.count(span);
        if (exporter == null) {
            state.aggregated++;
        } else if (sampling) {
            offerToSample(span, state, series);
        } else {
            send(span, state, exporter);
        }
    }

    @Override
    public boolean isEndRequired() {
        return true;
    }

    @Override
    public CompletableResultCode shutdown() {
        return exporter == null ? CompletableResultCode.ofSuccess() : exporter.close();
    }

    private void send(ReadableSpan span, ThreadState state, BlockingExporter to) {
        state.batch.add(new AgentSpan(span.toSpanData(), state.agent, resources, shiftNanos));
        if (state.batch.size() == BATCH) {
            flush(state, to);
        }
    }

    private static void flush(ThreadState state, BlockingExporter to) {
        if (!state.batch.isEmpty()) {
            to.send(state.batch);
            state.batch = new ArrayList<>();
        }
    }

    private void offerToSample(ReadableSpan span, ThreadState state, SpanSeries series) {
        if (series.belongsInSample(span, SAMPLE_PER_NAME)) {
            state.aggregated += series.addToSample(
                    new AgentSpan(span.toSpanData(), state.agent, resources, shiftNanos), SAMPLE_PER_NAME);
        } else {
            state.aggregated++;
        }
    }

    /** Exports the remaining spans and merges all threads' counts. Call once, after the last span has ended. */
    Balance balance() {
        SpanTable table = new SpanTable();
        long created = 0;
        long ended = 0;
        long aggregated = 0;
        for (ThreadState state : states) {
            table.add(state.table);
            created += state.created;
            ended += state.ended;
            aggregated += state.aggregated;
            if (exporter != null) {
                flush(state, exporter);
            }
        }
        if (exporter != null) {
            aggregated += export(table, exporter);
        }
        List<SpanStatistics> red = table.all().stream()
                .map(SpanSeries::red)
                .sorted(Comparator.comparingLong(SpanStatistics::count)
                        .reversed()
                        .thenComparing(SpanStatistics::name)
                        .thenComparing(SpanStatistics::kind))
                .toList();
        long exported = exporter == null ? 0 : exporter.exported();
        long dropped = exporter == null ? 0 : exporter.dropped();
        return new Balance(created, ended, exported, dropped, aggregated, red);
    }

    /** Exports the merged sample. Returns how many spans of the per-thread samples it omits. */
    private static long export(SpanTable table, BlockingExporter to) {
        List<SpanSeries> all = table.all();
        int perName = Math.min(SAMPLE_PER_NAME, SAMPLE_MAX / Math.max(1, all.size()));
        long out = 0;
        List<SpanData> sample = new ArrayList<>();
        for (SpanSeries series : all) {
            out += series.shrink(perName);
            sample.addAll(series.sample());
        }
        batches(sample).forEach(to::send);
        return out;
    }

    private static Collection<List<SpanData>> batches(List<SpanData> spans) {
        List<List<SpanData>> batches = new ArrayList<>();
        for (int from = 0; from < spans.size(); from += BATCH) {
            batches.add(spans.subList(from, Math.min(spans.size(), from + BATCH)));
        }
        return batches;
    }
}
