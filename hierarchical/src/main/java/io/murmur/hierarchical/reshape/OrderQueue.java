package io.murmur.hierarchical.reshape;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import java.util.ArrayDeque;

/** The orders that an agent has yet to send. Some leave in every interval. */
final class OrderQueue {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final ArrayDeque<Telling> queue = new ArrayDeque<>(0);
    private boolean planned;

    private record Telling(Contact to, TreeMessage message) {}

    OrderQueue(AgentContext local, HierarchySettings settings) {
        this.local = local;
        this.settings = settings;
    }

    /** Adds an order for a member, unless that is this agent. */
    void add(Contact member, TreeMessage message) {
        if (member.id() != local.id()) {
            queue.add(new Telling(member, message));
        }
    }

    /** Takes the timer that was planned. */
    void fire() {
        planned = false;
        tell();
    }

    /** Sends as many orders as one interval allows. */
    void tell() {
        Telling next = queue.peek();
        for (int i = 0; next != null && i < settings.formation().tellings() && tell(next); i++) {
            queue.remove();
            next = queue.peek();
        }
        plan(settings.intervalNanos());
    }

    /** Sends one order. Returns false if the agent may not send now. */
    private boolean tell(Telling telling) {
        return local.sendUrgent(telling.to().address(), TreeCodec.wrap(telling.message()));
    }

    /** Begins to send after the current input. */
    void plan() {
        plan(0);
    }

    private void plan(long delayNanos) {
        if (!planned && !queue.isEmpty()) {
            planned = true;
            local.schedule(delayNanos, Timer.token(TimerKinds.ORDERS, 0));
        }
    }
}
