package io.murmur.sim.operation;

import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.engine.EventSink;
import io.murmur.voting.census.CensusEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Buffers the kernel events that complete operations, or that bear on the truth, until the end of the round. */
public final class OperationEvents implements EventSink.Factory {
    private final List<Buffer> buffers = new ArrayList<>();

    /** An event, and where and when it happened. */
    record Seen(int agent, long nanos, Event event) {}

    /** The events of one shard. */
    private static final class Buffer implements EventSink {
        final List<Seen> seen = new ArrayList<>();

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            if (event instanceof GatherEvent.Completed<?>
                    || event instanceof IndexEvent
                    || event instanceof CensusEvent.Asked
                    || event instanceof CensusEvent.Closed
                    || (event instanceof Event.MemberChanged changed
                            && (!changed.member().status().live() || changed.before() == Status.DEAD))) {
                seen.add(new Seen(agent, nowNanos, event));
            }
        }

        @Override
        public boolean observesExchanges() {
            return false;
        }
    }

    @Override
    public EventSink open(int first, int count) {
        Buffer buffer = new Buffer();
        buffers.add(buffer);
        return buffer;
    }

    /** Removes and returns the events, in an order that does not depend on the shards. */
    List<Seen> drain() {
        List<Seen> all = new ArrayList<>();
        for (Buffer buffer : buffers) {
            all.addAll(buffer.seen);
            buffer.seen.clear();
        }
        all.sort(Comparator.comparingLong(Seen::nanos).thenComparingInt(Seen::agent));
        return all;
    }
}
