package io.murmur.sidecar.api.http;

import io.murmur.sidecar.api.http.LatestValueStream.Snapshot;
import io.murmur.sidecar.os.process.TaskThreads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves watches of values that block when read, or whose changes no event announces. Watches of equal subjects share
 * one poll, which ends with the last of them.
 */
public final class PolledWatches {
    /** In a tree most polls reuse a recent gather. */
    private static final long INTERVAL_MILLIS = 500;

    private final String event;
    private final long heartbeatNanos;
    private final BooleanSupplier isRunning;
    private final Map<Object, Poll> polls = new HashMap<>();

    /** Reads a value on a worker thread. Calls may block, and never overlap. */
    @FunctionalInterface
    public interface Source {
        /** Returns null while there is no value to send. */
        @Nullable
        Snapshot read() throws ApiException;
    }

    /**
     * @param event the name of the events
     * @param isRunning whether the agent still runs
     */
    public PolledWatches(String event, long heartbeatNanos, BooleanSupplier isRunning) {
        this.event = event;
        this.heartbeatNanos = heartbeatNanos;
        this.isRunning = isRunning;
    }

    /** Returns a response that streams a value. {@code source} is unused if the subject is already being polled. */
    public ApiResponse watch(Object subject, Source source) {
        return LatestValueStream.response(
                event,
                heartbeatNanos,
                listener -> subscribe(subject, source, listener),
                listener -> unsubscribe(subject, listener),
                () -> latest(subject));
    }

    private synchronized void subscribe(Object subject, Source source, Runnable listener) {
        Poll poll = polls.computeIfAbsent(subject, _ -> new Poll(source));
        poll.listeners.add(listener);
        if (poll.listeners.size() == 1) {
            TaskThreads.start(poll);
        }
    }

    private synchronized void unsubscribe(Object subject, Runnable listener) {
        Poll poll = polls.get(subject);
        if (poll != null && poll.listeners.remove(listener) && poll.listeners.isEmpty()) {
            polls.remove(subject);
        }
    }

    private synchronized @Nullable Snapshot latest(Object subject) {
        Poll poll = polls.get(subject);
        return poll == null ? null : poll.latest;
    }

    private final class Poll implements Runnable {
        private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
        private final Source source;
        private volatile @Nullable Snapshot latest;

        Poll(Source source) {
            this.source = source;
        }

        @Override
        public void run() {
            if (!listeners.isEmpty() && isRunning.getAsBoolean()) {
                try {
                    latest = source.read();
                    listeners.forEach(Runnable::run);
                } catch (ApiException e) {
                    // the agent is overloaded, and the next poll retries
                } finally {
                    CompletableFuture.delayedExecutor(INTERVAL_MILLIS, TimeUnit.MILLISECONDS, TaskThreads::start)
                            .execute(this);
                }
            }
        }
    }
}
