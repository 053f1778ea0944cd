package io.murmur.sidecar.api.http;

import io.netty.channel.Channel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Tracks open watches and limits their number. */
final class Watchers {
    private final int max;
    private final AtomicInteger open = new AtomicInteger();
    private final Map<Channel, BooleanSupplier> connections = new ConcurrentHashMap<>();

    Watchers(int max) {
        this.max = max;
    }

    /** Counts a connection until it closes. Throws if the limit is reached. */
    void add(Channel connection) throws ApiException {
        if (open.incrementAndGet() > max) {
            open.decrementAndGet();
            throw new ApiException(ProblemKind.WATCHERS, "the limit is " + max + " (api.watchersMax)");
        }
        var _ = connection.closeFuture().addListener(_ -> open.decrementAndGet());
    }

    /** Makes a connection subject to {@link #closeUnauthorised}. */
    void track(Channel connection, BooleanSupplier authorised) {
        connections.put(connection, authorised);
        var _ = connection.closeFuture().addListener(_ -> connections.remove(connection));
    }

    /** Closes the streams whose token is revoked or changed. */
    void closeUnauthorised() {
        connections.forEach((connection, authorised) -> {
            if (!authorised.getAsBoolean()) {
                var _ = connection.close();
            }
        });
    }
}
