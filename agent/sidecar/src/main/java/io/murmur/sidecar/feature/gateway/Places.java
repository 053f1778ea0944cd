package io.murmur.sidecar.feature.gateway;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/** Limits a gateway's connections. Confined to their event loop. */
final class Places {
    /** The oldest makes room for another, so that silent connections cannot shut jobs out. */
    private static final int UNKNOWN_MAX = 512;

    private static final int LOGIN_SECONDS = 10;

    /** The heap that allows one more connection. Each takes about half of it. */
    private static final long CONNECTION_BYTES = 32 << 10;

    private final long max;
    private final SequencedSet<Channel> unknown = new LinkedHashSet<>();
    private final Map<String, Integer> byTeam = new HashMap<>();
    private int taken;

    Places() {
        long descriptors = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        // The store and the API need descriptors too.
        max = Math.min(Math.min(descriptors / 2, Runtime.getRuntime().maxMemory() / CONNECTION_BYTES), 32_768);
    }

    /** Gives a new connection a little time to get a place. */
    void greet(Channel connection) {
        unknown.add(connection);
        Runnable expire = () -> {
            if (unknown.contains(connection)) {
                var _ = connection.close();
            }
        };
        var expiry = connection.eventLoop().schedule(expire, LOGIN_SECONDS, TimeUnit.SECONDS);
        var _ = connection.closeFuture().addListener(_ -> {
            unknown.remove(connection);
            expiry.cancel(false);
        });
        if (unknown.size() > UNKNOWN_MAX) {
            var _ = unknown.removeFirst().close();
        }
    }

    /** Returns whether a connection has a place. A team gets at most half of what the others leave. */
    boolean take(Channel connection, String team) {
        if (unknown.contains(connection) && of(team) < max - taken) {
            unknown.remove(connection);
            add(team, 1);
            var _ = connection.closeFuture().addListener(_ -> add(team, -1));
        }
        return !unknown.contains(connection);
    }

    private void add(String team, int more) {
        byTeam.merge(team, more, Integer::sum);
        taken += more;
    }

    int of(String team) {
        return byTeam.getOrDefault(team, 0);
    }
}
