package io.murmur.sidecar.http;

import io.netty.channel.Channel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of watches. */
final class Watchers {
    private final int max;
    private final AtomicInteger now = new AtomicInteger();
    private final Set<Channel> connections = ConcurrentHashMap.newKeySet();

    Watchers(int max) {
        this.max = max;
    }

    /** Counts a connection until it ends. Throws if there are too many. */
    void add(Channel connection) throws ApiException {
        if (now.incrementAndGet() > max) {
            now.decrementAndGet();
            throw new ApiException(Problem.of(ProblemKind.WATCHERS, "up to " + max));
        }
        connections.add(connection);
        var _ = connection.closeFuture().addListener(closed -> {
            connections.remove(connection);
            now.decrementAndGet();
        });
    }

    /** Ends all watches. Their clients may begin again, if they still may watch. */
    void end() {
        for (Channel connection : connections) {
            var _ = connection.close();
        }
    }
}
