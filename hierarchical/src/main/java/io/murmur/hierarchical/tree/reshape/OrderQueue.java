package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.ArrayDeque;

/** A rate-limited queue of outgoing split and merge orders. */
final class OrderQueue {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final ArrayDeque<Pending> queue = new ArrayDeque<>(0);
    private boolean scheduled;

    private record Pending(Contact to, TreeMessage message) {}

    OrderQueue(AgentContext local, HierarchySettings settings) {
        this.local = local;
        this.settings = settings;
    }

    /** Queues an order, unless it is addressed to this agent. */
    void add(Contact member, TreeMessage message) {
        if (member.id() != local.id()) {
            queue.add(new Pending(member, message));
        }
    }

    /** Handles the timer. */
    void fire() {
        scheduled = false;
        flush();
    }

    /** Sends as many orders as one interval allows. */
    void flush() {
        Pending next = queue.peek();
        for (int i = 0; next != null && i < settings.formation().tellings() && send(next); i++) {
            queue.remove();
            next = queue.peek();
        }
        schedule(settings.intervalNanos());
    }

    /** Sends one order. Returns false if the send limit is reached. */
    private boolean send(Pending pending) {
        DatagramWriter datagram = local.open(pending.to().address());
        TreeCodec.wrapSigned(pending.message()).forEach(datagram::write);
        return local.sendUrgent(pending.to().address(), datagram);
    }

    /** Schedules sending for after the current input. */
    void schedule() {
        schedule(0);
    }

    private void schedule(long delayNanos) {
        if (!scheduled && !queue.isEmpty()) {
            scheduled = true;
            local.schedule(delayNanos, Timer.token(TimerKinds.ORDERS, 0));
        }
    }
}
