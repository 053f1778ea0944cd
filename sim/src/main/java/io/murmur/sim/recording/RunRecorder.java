package io.murmur.sim.recording;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.run.RunObserver;
import io.murmur.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Tracks the updates of one run in its event stream and notifies the listeners. */
public final class RunRecorder implements RunObserver {
    /** The time between two points of a curve in network timing. */
    private static final long STEP_NANOS = 100_000;

    private final List<RunListener> listeners;
    private final Map<EntryId, Tracked> updates = new ConcurrentHashMap<>();
    private final AtomicInteger numbers = new AtomicInteger();
    /** Nothing tracks how far facts or the writes of programs have spread. Programs also write on any thread. */
    private final boolean workloadOnly;

    private long intervalNanos;
    private long stepNanos;
    private long roundStartNanos;

    /** Identifies an update. */
    private record EntryId(long version, long owner) {
        static EntryId of(Entry entry) {
            return new EntryId(entry.version(), entry.owner());
        }
    }

    /** An update whose spread is tracked. */
    private static final class Tracked {
        private final WrittenUpdate update;
        /** Null once all live agents have the update, or none has. */
        private volatile @Nullable Arrivals arrivals;

        Tracked(WrittenUpdate update, Arrivals arrivals) {
            this.update = update;
            this.arrivals = arrivals;
        }
    }

    /**
     * Creates the recorder of one run.
     *
     * @param listeners may be shared with earlier runs
     */
    public RunRecorder(List<RunListener> listeners, Scenario scenario) {
        this.listeners = List.copyOf(listeners);
        this.workloadOnly = scenario.program().isSet() || scenario.hasOperations();
        listeners.forEach(listener -> listener.onPrepare(scenario));
    }

    /** The event sink of one shard. */
    private final class ShardSink implements EventSink {
        private final @Nullable DatagramSink datagrams;

        ShardSink(@Nullable DatagramSink datagrams) {
            this.datagrams = datagrams;
        }

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            if (event instanceof Event.EntryApplied applied) {
                Tracked tracked = updates.get(EntryId.of(applied.entry()));
                if (tracked != null) {
                    Arrivals arrivals = tracked.arrivals;
                    if (arrivals != null) {
                        arrivals.add(nowNanos - roundStartNanos);
                    }
                    listeners.forEach(listener -> listener.onApply(tracked.update, agent, applied.from(), nowNanos));
                }
            } else if (event instanceof Event.EntryWritten written && !workloadOnly) {
                write(written.entry(), agent, nowNanos);
            }
            listeners.forEach(listener -> listener.onEvent(agent, nowNanos, event));
        }

        @Override
        public boolean observesExchanges() {
            return false;
        }

        @Override
        public @Nullable DatagramSink datagrams() {
            return datagrams;
        }
    }

    @Override
    public void onWorkloadWrite(Entry entry, int writer, long nowNanos) {
        if (workloadOnly) {
            write(entry, writer, nowNanos);
        }
    }

    private void write(Entry entry, int writer, long nowNanos) {
        WrittenUpdate update = new WrittenUpdate(entry, numbers.incrementAndGet(), writer, nowNanos);
        updates.put(EntryId.of(entry), new Tracked(update, new Arrivals(intervalNanos, stepNanos)));
        listeners.forEach(listener -> listener.onWrite(update));
        listeners.forEach(listener -> listener.onApply(update, writer, 0, nowNanos));
    }

    @Override
    public EventSink open(int first, int count) {
        List<DatagramSink> sinks = listeners.stream()
                .map(RunListener::datagrams)
                .filter(Objects::nonNull)
                .toList();
        return new ShardSink(sinks.isEmpty() ? null : DatagramSink.all(sinks));
    }

    @Override
    public void onStart(Swarm swarm) {
        intervalNanos = swarm.plan().settings().gossip().intervalNanos();
        stepNanos = swarm.plan().timing() == TimingKind.LOCKSTEP ? intervalNanos : STEP_NANOS;
        roundStartNanos = swarm.nowNanos();
        listeners.forEach(listener -> listener.onStart(swarm));
    }

    @Override
    public void onSpread(Entry entry, long holders, long live) {
        Tracked tracked = updates.get(EntryId.of(entry));
        Arrivals arrivals = tracked == null ? null : tracked.arrivals;
        if (tracked == null || arrivals == null) {
            return;
        }
        WrittenUpdate update = tracked.update;
        arrivals.finishRound(
                roundStartNanos,
                holders,
                (nanos, now) ->
                        listeners.forEach(listener -> listener.onProgress(update, nanos - update.nanos(), now, live)));
        if (holders == 0 || holders == live) {
            tracked.arrivals = null;
        }
    }

    @Override
    public void onRound(Swarm swarm) {
        roundStartNanos = swarm.nowNanos();
        listeners.forEach(listener -> listener.onRoundEnd(swarm));
    }

    @Override
    public void onFinish(Swarm swarm) {
        listeners.forEach(listener -> listener.onFinish(swarm));
    }
}
