package io.murmur.sidecar.api.http;

import io.netty.channel.Channel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Tracks open watches and limits their number. */
final class Watchers {
    private final int max;
    private final AtomicInteger open = new AtomicInteger();
    private final Set<Channel> connections = ConcurrentHashMap.newKeySet();

    Watchers(int max) {
        this.max = max;
    }

    /** Counts a connection until it closes. Throws if the limit is reached. */
    void add(Channel connection, boolean counted) throws ApiException {
        if (counted && open.incrementAndGet() > max) {
            open.decrementAndGet();
            throw new ApiException(Problem.of(ProblemKind.WATCHERS, "the limit is " + max + " (api.watchersMax)"));
        }
        connections.add(connection);
        var _ = connection.closeFuture().addListener(closed -> {
            connections.remove(connection);
            open.addAndGet(counted ? -1 : 0);
        });
    }

    /** Closes all watches, so that their clients must authenticate again. */
    void closeAll() {
        for (Channel connection : connections) {
            var _ = connection.close();
        }
    }
}
