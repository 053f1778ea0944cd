package io.murmur.sim.chronicle;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.run.Chronicler;
import io.murmur.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Follows one run: recognises its updates among all events, and tells scribes what becomes of them. */
public final class RunRecorder implements Chronicler {
    /** The time between two points of a curve in network timing. */
    private static final long STEP_NANOS = 100_000;

    private final List<RunListener> scribes;
    private final Map<EntryId, Followed> updates = new ConcurrentHashMap<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private long intervalNanos;
    private long stepNanos;
    private long roundNanos;

    /** What tells an update from all others. */
    private record EntryId(long version, long owner) {
        static EntryId of(Entry entry) {
            return new EntryId(entry.version(), entry.owner());
        }
    }

    /** An update on its way. */
    private static final class Followed {
        private final WrittenUpdate update;
        /** Null as soon as all live agents hold the update, or none. */
        private volatile @Nullable Arrivals arrivals;

        Followed(WrittenUpdate update, Arrivals arrivals) {
            this.update = update;
            this.arrivals = arrivals;
        }
    }

    /**
     * Makes the chronicle of one run.
     *
     * @param scribes write it down; they may have written earlier runs
     * @param scenario of the run
     */
    public RunRecorder(List<RunListener> scribes, Scenario scenario) {
        this.scribes = List.copyOf(scribes);
        scribes.forEach(scribe -> scribe.prepares(scenario));
    }

    /** The sink of any shard. */
    private final class Reader implements EventSink {
        private final @Nullable DatagramSink datagrams;

        Reader(@Nullable DatagramSink datagrams) {
            this.datagrams = datagrams;
        }

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            if (event instanceof Event.EntryApplied applied) {
                Followed followed = updates.get(EntryId.of(applied.entry()));
                if (followed != null) {
                    Arrivals arrivals = followed.arrivals;
                    if (arrivals != null) {
                        arrivals.add(nowNanos - roundNanos);
                    }
                    scribes.forEach(scribe -> scribe.took(followed.update, agent, applied.from(), nowNanos));
                }
            } else if (event instanceof Event.EntryWritten written) {
                write(written.entry(), agent, nowNanos);
            }
            scribes.forEach(scribe -> scribe.saw(agent, nowNanos, event));
        }

        @Override
        public boolean followsExchanges() {
            return false;
        }

        @Override
        public @Nullable DatagramSink datagrams() {
            return datagrams;
        }
    }

    private void write(Entry entry, int writer, long nowNanos) {
        WrittenUpdate update = new WrittenUpdate(entry, numbers.incrementAndGet(), writer, nowNanos);
        updates.put(EntryId.of(entry), new Followed(update, new Arrivals(intervalNanos, stepNanos)));
        scribes.forEach(scribe -> scribe.wrote(update));
        scribes.forEach(scribe -> scribe.took(update, writer, 0, nowNanos));
    }

    @Override
    public EventSink open(int first, int count) {
        List<DatagramSink> sinks = scribes.stream()
                .map(RunListener::datagrams)
                .filter(Objects::nonNull)
                .toList();
        return new Reader(sinks.isEmpty() ? null : DatagramSink.all(sinks));
    }

    @Override
    public void begins(Swarm swarm) {
        intervalNanos = swarm.plan().settings().gossip().intervalNanos();
        stepNanos = swarm.plan().timing() == TimingKind.LOCKSTEP ? intervalNanos : STEP_NANOS;
        roundNanos = swarm.nowNanos();
        scribes.forEach(scribe -> scribe.begins(swarm));
    }

    @Override
    public void held(Entry entry, long holders, long live) {
        Followed followed = updates.get(EntryId.of(entry));
        Arrivals arrivals = followed == null ? null : followed.arrivals;
        if (followed == null || arrivals == null) {
            return;
        }
        WrittenUpdate update = followed.update;
        arrivals.end(
                roundNanos,
                holders,
                (nanos, now) -> scribes.forEach(scribe -> scribe.held(update, nanos - update.nanos(), now, live)));
        if (holders == 0 || holders == live) {
            followed.arrivals = null;
        }
    }

    @Override
    public void passed(Swarm swarm) {
        roundNanos = swarm.nowNanos();
        scribes.forEach(scribe -> scribe.passed(swarm));
    }

    @Override
    public void ends(Swarm swarm) {
        scribes.forEach(scribe -> scribe.ends(swarm));
    }
}
