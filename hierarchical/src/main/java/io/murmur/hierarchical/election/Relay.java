package io.murmur.hierarchical.election;

import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.hierarchical.wire.Slice;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Relays one heartbeat: forwards it to a slice and aggregates the acknowledgements into one message for the leader.
 * Responds when all have arrived or on timeout. Late acknowledgements are sent together with the earlier ones.
 */
final class Relay {
    private final ElectionContext context;
    private final Configuration configuration;
    private final long leader;
    private final long term;
    private final int round;
    private final Slice slice;
    /** The acknowledgements by member index; null once all have arrived. */
    private @Nullable Map<Integer, ElectionMessage.Ack> acks;

    private long timerToken;
    private boolean waiting;

    /** This member must have the heartbeat's configuration. */
    Relay(ElectionContext context, ElectionMessage.Heartbeat heartbeat) {
        this.context = context;
        this.configuration = context.configuration();
        this.leader = heartbeat.origin();
        this.term = heartbeat.term();
        this.round = heartbeat.round();
        this.slice = heartbeat.slice();
        Map<Integer, ElectionMessage.Ack> collected = new TreeMap<>();
        add(collected, context.id, context.priority(), true);
        acks = collected;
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
        for (int index = 0; index < members.size(); index++) {
            if (slice.contains(index)) {
                context.send(
                        members.at(index),
                        slice.lacks(index)
                                ? heartbeat.forwardedWith(configuration.electorate())
                                : heartbeat.forwarded());
            }
        }
    }

    /** Handles an acknowledgement. Returns whether it is for this heartbeat and from a member of the slice. */
    boolean onAck(long from, ElectionMessage.HeartbeatAck ack) {
        int index = configuration.members().indexOf(from);
        boolean expected = ack.term() == term && ack.round() == round && slice.contains(index);
        Map<Integer, ElectionMessage.Ack> collected = acks;
        if (expected && collected != null && !collected.containsKey(index)) {
            add(collected, from, ack.priority(), ack.stamp().equals(configuration.stamp()));
            if (collected.size() > slice.size()) {
                respond(collected);
                acks = null;
            } else if (!waiting) {
                waitForMore();
            }
        }
        return expected;
    }

    private void add(Map<Integer, ElectionMessage.Ack> to, long member, int priority, boolean holds) {
        int index = configuration.members().indexOf(member);
        to.put(index, new ElectionMessage.Ack(index, priority, holds));
    }

    private void waitForMore() {
        waiting = true;
        timerToken = context.schedule(context.settings.collectNanos());
    }

    void fire(long token) {
        if (waiting && token == timerToken && acks != null) {
            respond(acks);
        }
    }

    private void respond(Map<Integer, ElectionMessage.Ack> collected) {
        waiting = false;
        context.send(
                leader,
                new ElectionMessage.HeartbeatAcks(
                        context.group, term, round, configuration.stamp().number(), List.copyOf(collected.values())));
    }
}
