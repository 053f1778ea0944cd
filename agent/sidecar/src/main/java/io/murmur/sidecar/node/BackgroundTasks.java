package io.murmur.sidecar.node;

import io.murmur.config.Config;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.SeedList;
import io.murmur.sidecar.store.Store;
import io.murmur.sidecar.transport.Links;
import java.lang.System.Logger;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Saves the agent and resolves the names of its seeds, so that the event loop never waits for it. Each has a virtual thread of
 * its own, because a name server may not answer for long, and the agent must be saved meanwhile.
 */
final class BackgroundTasks implements Observer {
    private static final Logger LOG = System.getLogger(BackgroundTasks.class.getName());

    /** The time between two removals of values that no entry refers to. */
    private static final long SWEEP_NANOS = 30_000_000_000L;

    private final Store store;
    private final ScheduledExecutorService saving = thread("murmur-saving");
    private final ScheduledExecutorService looking = thread("murmur-seeds");

    BackgroundTasks(Store store) {
        this.store = store;
    }

    private static ScheduledExecutorService thread(String name) {
        return Executors.newSingleThreadScheduledExecutor(
                Thread.ofVirtual().name(name).factory());
    }

    void begin(Node node, Seeds seeds, AdvertisedAddress advertised, Config config) {
        if (!config.store().dataDir().isEmpty()) {
            every(saving, config.store().interval().nanos(), store::save);
        }
        every(saving, SWEEP_NANOS, node::sweep);
        every(looking, config.membership().healInterval().nanos(), () -> {
            if (seeds.configured()) {
                SeedList now = seeds.resolve();
                node.seeds(now);
                advertised.look(now.addresses(), Links.now(), node.troubles());
            }
        });
    }

    private static void every(ScheduledExecutorService thread, long nanos, Runnable task) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.log(Logger.Level.ERROR, "a background task failed, and will be tried again", e);
            }
        };
        var _ = thread.scheduleWithFixedDelay(guarded, nanos, nanos, TimeUnit.NANOSECONDS);
    }

    /** Runs a task once that asks for the seeds, after the one that does so now. */
    void soon(Runnable task) {
        if (!looking.isShutdown()) {
            looking.execute(task);
        }
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.Refuted(long incarnation) && !saving.isShutdown()) {
            saving.execute(() -> store.incarnation(incarnation));
        }
    }

    /**
     * Ends. Waits for the task that saves now, and does not interrupt it. A task that waits for a name server may go on: it does
     * nothing to an agent that has stopped.
     */
    void end() {
        looking.shutdown();
        saving.shutdown();
        try {
            var _ = saving.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
