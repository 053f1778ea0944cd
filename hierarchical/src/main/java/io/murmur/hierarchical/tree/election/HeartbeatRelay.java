package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Relays one heartbeat: forwards it to a slice and aggregates the acknowledgements into one message for the leader.
 * Responds when all have arrived or on timeout. Late acknowledgements are sent together with the earlier ones.
 *
 * <p>A member's lease starts when the heartbeat arrives, but the leader counts from the start of the round. A relay's
 * delay, or a lost acknowledgement, therefore only makes the leader underestimate its leases.
 */
final class HeartbeatRelay {
    private final ElectionContext context;
    private final Configuration configuration;
    private final long leader;
    private final long term;
    private final int round;
    private final Slice slice;
    /** The acknowledgements by ascending index; null once all have arrived. */
    private @Nullable List<ElectionMessage.Ack> acks;

    private long timerToken;
    private boolean waiting;

    /** This member must have the heartbeat's configuration. */
    HeartbeatRelay(ElectionContext context, ElectionMessage.Heartbeat heartbeat) {
        this.context = context;
        this.configuration = context.configuration();
        this.leader = heartbeat.origin();
        this.term = heartbeat.term();
        this.round = heartbeat.round();
        this.slice = heartbeat.slice();
        acks = new ArrayList<>(slice.size() + 1);
        acks.add(new ElectionMessage.Ack(configuration.members().indexOf(context.id), context.priority(), true));
    }

    boolean isOf(ElectionMessage.Heartbeat other) {
        return other.term() == term && other.round() == round;
    }

    /** Returns whether all members have acknowledged. */
    boolean isComplete() {
        return acks == null;
    }

    /** Forwards the heartbeat to the slice. */
    void forward(ElectionMessage.Heartbeat heartbeat) {
        waitForMore();
        Ids members = configuration.members();
        ElectionMessage routine = heartbeat.forwarded();
        for (int index = slice.first(); index < Math.min(members.size(), slice.first() + Slice.SPAN); index++) {
            if (slice.contains(index)) {
                context.send(
                        members.at(index),
                        slice.lacks(index) ? heartbeat.forwardedWith(configuration.electorate()) : routine);
            }
        }
    }

    /** Handles an acknowledgement. Returns whether it is for this heartbeat and from a member of the slice. */
    boolean onAck(long from, ElectionMessage.HeartbeatAck ack) {
        int index = configuration.members().indexOf(from);
        boolean expected = ack.term() == term && ack.round() == round && slice.contains(index);
        List<ElectionMessage.Ack> collected = acks;
        boolean holds = ack.stamp().equals(configuration.stamp());
        if (expected && collected != null && add(collected, new ElectionMessage.Ack(index, ack.priority(), holds))) {
            if (collected.size() > slice.size()) {
                respond(collected);
                acks = null;
            } else if (!waiting) {
                waitForMore();
            }
        }
        return expected;
    }

    /** Inserts an acknowledgement in order. Returns false if the member's is already there. */
    private static boolean add(List<ElectionMessage.Ack> to, ElectionMessage.Ack ack) {
        int at = to.size();
        while (at > 0 && to.get(at - 1).index() > ack.index()) {
            at--;
        }
        boolean first = at == 0 || to.get(at - 1).index() < ack.index();
        if (first) {
            to.add(at, ack);
        }
        return first;
    }

    private void waitForMore() {
        waiting = true;
        long collectNanos = context.settings.collectNanos();
        timerToken = context.schedule(
                Math.max(collectNanos, Math.min(context.host.timeoutNanos(0), context.settings.heartbeatNanos() / 2)));
    }

    void fire(long token) {
        if (waiting && token == timerToken && acks != null) {
            respond(acks);
        }
    }

    private void respond(List<ElectionMessage.Ack> collected) {
        waiting = false;
        context.send(
                leader,
                new ElectionMessage.HeartbeatAcks(
                        context.group, term, round, configuration.stamp().number(), List.copyOf(collected)));
    }
}
