package io.murmur.sidecar.feature.service;

import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.Publisher;
import java.util.concurrent.TimeUnit;

/**
 * Persists when the TTL of each local service expires, so that a restart of the agent does not count as a heartbeat.
 * The deadlines are agent-scoped entries, which are not replicated. Not thread-safe.
 */
final class TtlDeadlines {
    private static final String PREFIX = OwnedName.RESERVED + "ttl/";
    /** A saved deadline may lag by this fraction of the TTL, so that frequent heartbeats cause few writes. */
    private static final int LAG_DIVISOR = 8;

    private final Publisher publisher;

    TtlDeadlines(Node node) {
        publisher = new Publisher(node, Scope.AGENT);
    }

    /** Records a heartbeat. */
    void extend(String label, long ttlNanos) {
        if (Math.abs(ttlNanos - savedNanos(label, 0)) > ttlNanos / LAG_DIVISOR) {
            long deadline = System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(ttlNanos);
            var _ = publisher.publish(
                    PREFIX + label, new RecordWriter().u64(deadline).toBytes(), Lifetime.FOREVER);
        }
    }

    /** Returns what is left of a TTL from an earlier run, which may be negative, or all of it if no deadline is saved. */
    long remainingNanos(String label, long ttlNanos) {
        return Math.min(ttlNanos, savedNanos(label, ttlNanos));
    }

    private long savedNanos(String label, long otherwise) {
        Entry saved = publisher.current(PREFIX + label);
        return saved == null
                ? otherwise
                : TimeUnit.MILLISECONDS.toNanos(
                        new RecordReader(Bytes.of(saved.value())).u64() - System.currentTimeMillis());
    }

    void remove(String label) {
        var _ = publisher.withdraw(PREFIX + label);
    }
}
