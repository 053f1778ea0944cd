package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A subscriber's copy of a topic. It outlasts a change of publisher, and is kept when the publisher is silent. */
final class Subscription {
    private static final long NEVER = Long.MAX_VALUE;

    private final IndexContext context;
    private final Topic topic;
    private @Nullable Contact publisher;
    private long term;

    private @Nullable Snapshot snapshot;
    private long confirmedNanos;
    /** Since when a request has gone without a result. */
    private long askedNanos = NEVER;

    private long dueNanos;
    private int attempts;
    private boolean working;

    private long transfer;
    private final SortedMap<Integer, Bytes> parts = new TreeMap<>();

    Subscription(IndexContext context, Topic topic) {
        this.context = context;
        this.topic = topic;
    }

    Topic topic() {
        return topic;
    }

    /** Subscribes at a group's leader, or renews the subscription if that is due. */
    void follow(Descriptor group) {
        follow(group.node(0), group.term());
    }

    /** Subscribes, or renews the subscription if that is due. A leader in a new term has lost its subscribers. */
    void follow(@Nullable Contact leader, long leaderTerm) {
        long now = context.nowNanos();
        if (!Objects.equals(leader, publisher) || leaderTerm != term) {
            publisher = leader;
            term = leaderTerm;
            dueNanos = now;
            attempts = 0;
        }
        if (now >= dueNanos) {
            askedNanos = Math.min(askedNanos, now);
            if (request(true)) {
                attempts++;
                dueNanos = now + context.retryNanos(attempts);
            }
        }
        if (askedNanos != NEVER && dueNanos - now < context.reportsNanos(1) / 2) {
            context.retrySoon();
        }
    }

    /** Returns false if the send limit is reached. */
    private boolean request(boolean poll) {
        long received = parts.keySet().stream().mapToLong(index -> 1L << index).sum();
        return publisher == null
                || publisher.id() == context.local().id()
                || context.send(
                        publisher.address(), new IndexMessage.Subscribe(topic, version(), transfer, received, poll));
    }

    private long version() {
        return snapshot == null ? 0 : snapshot.version();
    }

    /** Handles a message from a publisher. Returns whether there is a new version, or one is confirmed at last. */
    boolean receive(IndexMessage message, long from) {
        if (publisher == null || publisher.id() != from || !topic.equals(message.topic())) {
            return false;
        }
        long before = isOverdue() ? -version() : version();
        switch (message) {
            case IndexMessage.Subscribe _ -> {}
            case IndexMessage.Working _ -> working = true;
            case IndexMessage.Current current -> onCurrent(current);
            case IndexMessage.Part part -> onPart(part, from);
        }
        return before != (isOverdue() ? -version() : version());
    }

    private void onCurrent(IndexMessage.Current current) {
        boolean upToDate = snapshot != null && current.version() == snapshot.version();
        if (snapshot != null && upToDate) {
            confirm(snapshot.with(current.status()));
        }
        if (current.poll() || !upToDate) {
            request(false);
        }
    }

    private void onPart(IndexMessage.Part part, long from) {
        if (part.version() == version() || (part.base() != 0 && part.base() != version())) {
            return; // the publisher polls until it has an acknowledgement
        }
        working = true;
        if (part.transfer() != transfer) {
            transfer = part.transfer();
            parts.clear();
        }
        parts.put(part.index(), part.bytes());
        if (parts.size() < part.count()) {
            return;
        }
        RecordWriter patch = new RecordWriter();
        parts.values().forEach(patch::bytes);
        parts.clear();
        Bytes body = Patch.apply(snapshot == null || part.base() == 0 ? Bytes.NONE : snapshot.body(), patch.toBytes());
        Snapshot next = body != null && isValid(body) ? Snapshot.of(topic.kind(), part.status(), body) : null;
        if (next == null || next.version() != part.version()) {
            context.local().observe(new TreeEvent.Rejected(from, TreeEvent.Reason.MALFORMED));
            return;
        }
        if (topic.kind() != Topic.Kind.NAMES
                && !Sample.instances(next.body()).stream().allMatch(topic::covers)) {
            context.local().refuse(from, Refusal.UNAUTHORISED);
            return;
        }
        confirm(next);
        request(false);
    }

    private boolean isValid(Bytes body) {
        return topic.kind() == Topic.Kind.NAMES ? NameTable.isValid(body) : Sample.isValid(body);
    }

    /** An agent renews all its subscriptions at the same time, so that they share datagrams. */
    private void confirm(Snapshot confirmed) {
        long period = context.renewalNanos(topic);
        snapshot = confirmed;
        confirmedNanos = context.nowNanos();
        dueNanos = confirmedNanos
                + period
                - Math.floorMod(confirmedNanos + (context.local().id() >>> 2), period);
        askedNanos = NEVER;
        attempts = 0;
        working = false;
    }

    /** Returns the last known version, or null. */
    @Nullable
    Snapshot snapshot() {
        return snapshot;
    }

    /** Returns whether the first version is still worth waiting for. */
    boolean isPending() {
        return snapshot == null && !hasWaited(answerTimeoutNanos());
    }

    /**
     * A new leader waits for the names of each child until the child would be lost. Otherwise it would withdraw the
     * instances below its dead predecessor, whose unit is still electing. Its own subscribers wait longer.
     */
    private long answerTimeoutNanos() {
        long lostNanos = context.agent().settings().formation().vanishedNanos() + context.reportsNanos(1);
        int depth = topic.kind() == Topic.Kind.NEAREST ? 2 * context.tree().top() - topic.level() : topic.level();
        return working || topic.kind() == Topic.Kind.NAMES
                ? lostNanos + context.reportsNanos(Math.max(0, depth))
                : overdueNanos();
    }

    /** Returns whether a request has gone without a result for a report interval, or for two timeouts. */
    boolean isOverdue() {
        return hasWaited(overdueNanos());
    }

    private long overdueNanos() {
        return Math.max(context.reportsNanos(1), 2 * context.local().timeoutNanos(0));
    }

    /** Returns whether the publisher has been silent for so long that the {@link #snapshot} may be given up. */
    boolean isAbandoned() {
        return hasWaited(2 * context.agent().settings().formation().vanishedNanos());
    }

    private boolean hasWaited(long nanos) {
        return askedNanos != NEVER && context.nowNanos() - askedNanos >= nanos;
    }

    /** Returns the time since the publisher confirmed the {@link #snapshot}. */
    long ageNanos() {
        return context.nowNanos() - confirmedNanos;
    }
}
