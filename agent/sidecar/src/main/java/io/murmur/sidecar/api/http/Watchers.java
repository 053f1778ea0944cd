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
    void add(Channel connection, boolean counted, BooleanSupplier authorised) throws ApiException {
        if (counted && open.incrementAndGet() > max) {
            open.decrementAndGet();
            throw new ApiException(Problem.of(ProblemKind.WATCHERS, "the limit is " + max + " (api.watchersMax)"));
        }
        connections.put(connection, authorised);
        var _ = connection.closeFuture().addListener(closed -> {
            connections.remove(connection);
            open.addAndGet(counted ? -1 : 0);
        });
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
