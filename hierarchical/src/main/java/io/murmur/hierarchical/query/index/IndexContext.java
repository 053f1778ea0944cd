package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.GatherContext;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.Quota;
import io.murmur.hierarchical.tree.group.Roles;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.SendLimiter;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The agent in which the index runs, and the messages that it is about to send. */
final class IndexContext {

    private static final int EXTENSION_BYTES = 3;
    /** The index leaves 1/n of the send limit to probes and reports. */
    private static final int SPARED_DIVISOR = 4;

    /** Loss is the likelier cause of this many timeouts in a row. */
    private static final int PROMPT_ATTEMPTS = 5;

    private final GatherContext agent;
    private final List<Batch> batches = new ArrayList<>(0);
    private final Map<Address, Batch> open = new LinkedHashMap<>(0);
    private final Quota<Address> datagrams;
    private boolean retry;
    /** The trace of the current input, which its subscriptions continue. */
    private @Nullable RequestTrace trace;

    private static final class Batch {
        final Address to;
        final List<Bytes> messages = new ArrayList<>(1);
        int bytes;
        boolean subscribes;

        Batch(Address to) {
            this.to = to;
        }
    }

    IndexContext(GatherContext agent) {
        this.agent = agent;
        this.datagrams = Quota.ofDatagrams(agent.local());
    }

    GatherContext agent() {
        return agent;
    }

    AgentContext local() {
        return agent.local();
    }

    long nowNanos() {
        return agent.local().nowNanos();
    }

    long intervalNanos() {
        return agent.settings().intervalNanos();
    }

    /** Returns the time until a retry. It follows the measured delay, and doubles after the first few attempts. */
    long retryNanos(int attempts) {
        long timeoutNanos = local().timeoutNanos(intervalNanos() / 2);
        long backoffNanos = timeoutNanos << Math.clamp(attempts - PROMPT_ATTEMPTS, 0, PROMPT_ATTEMPTS);
        return Math.max(timeoutNanos, Math.min(backoffNanos, reportsNanos(1) / 2));
    }

    /** Returns the duration of some report intervals. */
    long reportsNanos(int reports) {
        return reports * agent.settings().formation().reportNanos();
    }

    /** Returns the time between renewals of a subscription. */
    long renewalNanos(Topic topic) {
        return reportsNanos(topic.kind() == Topic.Kind.NAMES ? 10 : 3);
    }

    KnownTree tree() {
        return agent.groups().tree();
    }

    /** Returns the id of this agent's group or unit at a level, or 0. */
    long unit(int level) {
        Descriptor unit = tree().unit(level);
        return unit == null ? 0 : unit.group();
    }

    /** Returns the highest level up to which this agent is the leader, or -1. */
    int led() {
        int level = 0;
        for (LocalGroup at = agent.groups().at(0);
                at != null && at.leads() && at.group() == unit(level);
                at = agent.groups().at(level)) {
            level++;
        }
        return level - 1;
    }

    boolean publishes(Topic topic) {
        return topic.level() <= led() && topic.unit() == unit(topic.level());
    }

    /** Returns whether a topic is for an agent: the nearest instances for the members, the others for the parent. */
    boolean maySubscribe(Topic topic, long subscriber) {
        Roles roles = new Roles(local(), agent.groups());
        return topic.kind() == Topic.Kind.NEAREST
                ? roles.isMember(topic.level(), subscriber)
                : roles.represents(topic.level() + 1, subscriber);
    }

    /** Returns the leader of the lowest group or unit that this agent does not lead, or null. */
    @Nullable
    Contact leader() {
        int level = led() + 1;
        LocalGroup membership = agent.groups().at(level);
        Contact elected = membership == null ? null : membership.leader();
        Descriptor unit = tree().unit(level);
        return elected != null || unit == null ? elected : unit.node(0);
    }

    /** Queues a message. Returns false if the send limit, or the receiver's share of it, has no room. */
    boolean send(Address to, IndexMessage message) {
        Bytes encoded = IndexCodec.write(message);
        int bytes = encoded.length() + EXTENSION_BYTES;
        Batch batch = open.get(to);
        if (batch == null || batch.bytes + bytes > DatagramLayout.MESSAGES_BYTES) {
            SendLimiter limiter = local().limiter();
            if (batches.size() >= limiter.available() - limiter.regularMax() / SPARED_DIVISOR
                    || !datagrams.tryAcquire(to)) {
                retry = true;
                return false;
            }
            batch = new Batch(to);
            batches.add(batch);
            open.put(to, batch);
        }
        batch.messages.add(encoded);
        batch.bytes += bytes;
        batch.subscribes |= message instanceof IndexMessage.Subscribe;
        return true;
    }

    /** Traces the subscriptions of the current input under a span, which counts as one of {@code spans}. */
    void trace(@Nullable WorkSpan span, int spans) {
        trace = span == null ? null : new RequestTrace(span.context(), spans - 1);
    }

    boolean isTraced() {
        return trace != null;
    }

    /** Requests a refresh within one interval. */
    void retrySoon() {
        retry = true;
    }

    /** Sends the queued messages. Returns whether a refresh was requested since the last call. */
    boolean flush() {
        int left = trace == null ? 0 : trace.spans();
        int share = left == 0 ? 0 : Math.ceilDiv(left, Math.max(1, batches.size()));
        for (Batch batch : batches) {
            DatagramWriter datagram = local().open(batch.to, Scope.SWARM);
            batch.messages.forEach(message -> datagram.write(new Message.Extension(message)));
            if (trace != null && batch.subscribes && left >= share && share > 0) {
                new RequestTrace(trace.context(), share).appendTo(datagram);
                left -= share;
            }
            local().send(batch.to, datagram);
        }
        trace = null;
        batches.clear();
        open.clear();
        boolean requested = retry;
        retry = false;
        return requested;
    }
}
