package io.murmur.hierarchical.query.index;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A topic that this agent publishes, and its subscribers. Each new version is pushed until it is acknowledged. */
final class Publication {
    /** Twice the members of a group or unit, which allows for those that were replaced. */
    private static final int SUBSCRIBERS_MAX = 256;
    /** A subscription expires after this many renewal periods. */
    private static final int LEASE_RENEWALS = 3;
    /** After this many unanswered polls, a subscriber gets nothing until it renews. */
    private static final int POLLS_MAX = 5;

    private final IndexContext context;
    private final Topic topic;
    private final Map<Long, Subscriber> subscribers = new LinkedHashMap<>(2);

    private @Nullable Snapshot current;
    /** The previous version, and the patch from it. Subscribers of older versions get the whole body. */
    private long base;

    private Bytes patch = Bytes.NONE;

    private static final class Subscriber {
        final Address address;
        long version;
        long expiryNanos;
        /** The patch that it is being sent, and the parts that need no sending, as bits. */
        long transfer;

        long sent;
        int polls;
        long pollNanos;

        Subscriber(Address address) {
            this.address = address;
        }
    }

    Publication(IndexContext context, Topic topic) {
        this.context = context;
        this.topic = topic;
    }

    /** Returns whether there is no version yet. */
    boolean isPending() {
        return current == null;
    }

    /** Registers a subscriber. {@link #respond} must follow. */
    void subscribe(IndexMessage.Subscribe request, long from, Address address) {
        if (subscribers.size() >= SUBSCRIBERS_MAX && !subscribers.containsKey(from)) {
            context.local().observe(new IndexEvent.Refused(from));
            return;
        }
        Subscriber subscriber = new Subscriber(address);
        subscriber.version = request.version();
        subscriber.transfer = request.transfer();
        subscriber.sent = request.received();
        subscriber.expiryNanos = context.nowNanos() + LEASE_RENEWALS * context.renewalNanos(topic);
        subscribers.put(from, subscriber);
    }

    /** Sends a subscriber what it lacks. */
    void respond(IndexMessage.Subscribe request, long from) {
        Subscriber subscriber = subscribers.get(from);
        if (subscriber == null) {
            return;
        }
        if (current == null) {
            context.send(subscriber.address, new IndexMessage.Working(topic));
        } else if (subscriber.version != current.version()) {
            push(subscriber, current);
        } else if (request.poll()) {
            context.send(
                    subscriber.address, new IndexMessage.Current(topic, current.status(), current.version(), false));
        }
    }

    /** Replaces the current version, unless {@code next} is null, and sends what is due. */
    void publish(@Nullable Listing next) {
        if (next != null && !next.isIn(current)) {
            Snapshot previous = current;
            current = Snapshot.of(topic.kind(), next.status(), next.body());
            if (previous != null && previous.version() != current.version()) {
                base = previous.version();
                patch = Patch.between(previous.body(), next.body());
            }
        }
        Snapshot snapshot = current;
        for (Subscriber subscriber : subscribers.values()) {
            if (snapshot != null && subscriber.version != snapshot.version()) {
                push(subscriber, snapshot);
            }
        }
    }

    private void push(Subscriber subscriber, Snapshot snapshot) {
        if (subscriber.polls >= POLLS_MAX) {
            return;
        }
        context.retrySoon();
        long from = subscriber.version == base ? base : 0;
        long transfer = IndexMessage.Part.transfer(from, snapshot.version());
        if (subscriber.transfer != transfer) {
            subscriber.transfer = transfer;
            subscriber.sent = 0;
        }
        Bytes bytes = from == 0 ? Patch.between(Bytes.NONE, snapshot.body()) : patch;
        int count = Math.ceilDiv(bytes.length(), IndexMessage.PART_BYTES);
        long now = context.nowNanos();
        for (int index = 0; index < count; index++) {
            if ((subscriber.sent & (1L << index)) == 0) {
                int offset = index * IndexMessage.PART_BYTES;
                Bytes part = bytes.part(offset, Math.min(IndexMessage.PART_BYTES, bytes.length() - offset));
                if (!context.send(
                        subscriber.address,
                        new IndexMessage.Part(
                                topic, snapshot.status(), from, snapshot.version(), index, count, part))) {
                    return;
                }
                subscriber.sent |= 1L << index;
                subscriber.pollNanos = now + context.retryNanos(0);
            }
        }
        if (now >= subscriber.pollNanos
                && context.send(
                        subscriber.address,
                        new IndexMessage.Current(topic, snapshot.status(), snapshot.version(), true))) {
            subscriber.pollNanos = now + context.retryNanos(++subscriber.polls);
        }
    }

    /** Drops the subscribers that have not renewed. Returns whether this publication has ended. */
    boolean expire() {
        subscribers.values().removeIf(subscriber -> context.nowNanos() >= subscriber.expiryNanos);
        return subscribers.isEmpty() || !context.publishes(topic);
    }

    int subscribers() {
        return subscribers.size();
    }
}
