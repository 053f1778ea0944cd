package io.murmur.sim.run;

import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.sim.engine.EventSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the forgeries that agents detected: entries without a valid seal, refuted member claims, and rejected messages
 * from Byzantine agents about leaders and groups. A false root or watermark only wastes an exchange and is not counted.
 */
final class RejectedForgeries implements EventSink.Factory {
    private final List<ShardSink> sinks = new ArrayList<>();
    /** The ids of all agents that have ever been Byzantine. Changes only between rounds. */
    private final Set<Long> liars = new HashSet<>();

    /** Records that an agent has become Byzantine. Call between rounds. */
    void expect(long liar) {
        liars.add(liar);
    }

    boolean hasLied(long id) {
        return liars.contains(id);
    }

    /** The count of one shard. */
    private final class ShardSink implements EventSink {
        private long count;

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            if (!liars.isEmpty() && isRejection(event)) {
                count++;
            }
        }

        @Override
        public boolean observesExchanges() {
            return false;
        }
    }

    private boolean isRejection(Event event) {
        return switch (event) {
            case Event.Refuted _ -> true;
            case Refused refused -> refused.reason() != Refusal.FORGED_ENTRY && liars.contains(refused.member());
            case Event.EntryIgnored ignored -> ignored.reason() == Event.IgnoreReason.FORGED;
            case TreeEvent.Rejected refused -> liars.contains(refused.from());
            case TreeEvent.Elected elected ->
                elected.event() instanceof ElectionEvent.Rejected refused && liars.contains(refused.from());
            default -> false;
        };
    }

    @Override
    public EventSink open(int first, int count) {
        ShardSink sink = new ShardSink();
        sinks.add(sink);
        return sink;
    }

    /** Returns the number of rejected forgeries. */
    long count() {
        return sinks.stream().mapToLong(sink -> sink.count).sum();
    }
}
