package io.murmur.sidecar.api;

import io.murmur.sidecar.api.http.Route;
import java.util.List;

/**
 * One feature of the sidecar, such as services or the ledger. The sidecar serves its routes, ticks it, and closes it.
 * A feature receives what it needs through its constructor.
 */
public interface Feature extends AutoCloseable {
    /** Returns the feature's HTTP routes. */
    default List<Route> routes() {
        return List.of();
    }

    /** Does periodic work. Called about once a second, by one thread that all features share. */
    default void tick() {}

    /** Finishes running work when the agent stops, while all features still serve. May block. */
    default void drain() {}

    /** Called when the agent is about to leave the swarm, while it can still write. */
    default void leave() {}

    /** Releases the feature's threads and sockets. Called before the agent stops. */
    @Override
    default void close() {}

    /** Returns a feature that runs a task on the first tick and every {@code seconds} ticks after it. */
    static Feature every(int seconds, Runnable task) {
        return new Feature() {
            private long ticks;

            @Override
            public void tick() {
                if (ticks++ % seconds == 0) {
                    task.run();
                }
            }
        };
    }
}
