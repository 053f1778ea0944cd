package io.murmur.sidecar.feature.aggregate;

import io.murmur.hierarchical.query.aggregate.Reporter;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.protocol.agent.Outcome;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.FactPublisher;
import io.murmur.sidecar.os.process.TaskThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The values that this agent reports. A measurement goes stale, so they end with the process. Thread-safe; no method
 * blocks. A returned future is that of a {@link FactPublisher}, and is complete if the write has been deferred.
 */
public final class OwnReadings {
    private final Node node;
    private final FactPublisher publisher;

    /** Null until the first report. */
    private @Nullable Reporter reporter;

    private @Nullable Readings published;
    private boolean scheduled;

    OwnReadings(Node node) {
        this.node = node;
        this.publisher = new FactPublisher(node);
    }

    synchronized boolean isUsed() {
        return reporter != null;
    }

    synchronized Readings current() {
        return reporter == null ? Readings.NONE : reporter.current();
    }

    /** Sets a reading. Throws if there is no room for it, and then changes nothing. */
    public synchronized CompletableFuture<@Nullable Outcome> report(String name, Reading reading) throws ApiException {
        if (!current().hasRoomFor(name)) {
            throw new ApiException(
                    ProblemKind.AGGREGATES,
                    "an agent reports at most " + Readings.NAMES_MAX + " values; withdraw one first");
        }
        int bytesMax = node.config().settings().limits().valueBytesMax();
        if (current().with(name, reading).encode().length() > bytesMax) {
            throw new ApiException(
                    ProblemKind.VALUE_SIZE,
                    "this agent's values would exceed the " + bytesMax + " bytes of an entry; withdraw one first");
        }
        if (reporter == null) {
            reporter = new Reporter(Readings.NONE);
        }
        reporter.report(name, reading);
        return publish();
    }

    public synchronized CompletableFuture<@Nullable Outcome> withdraw(String name) {
        if (reporter != null) {
            reporter.withdraw(name);
        }
        return publish();
    }

    /** Writes the readings if that is due, retries a rejected write, and deletes the entry of an earlier run. */
    synchronized CompletableFuture<@Nullable Outcome> publish() {
        if (reporter != null) {
            long now = node.nowNanos();
            Readings due = reporter.poll(now, node.view().roster().live());
            published = due == null ? published : due;
            if (!scheduled && reporter.dueNanos() != Long.MAX_VALUE) {
                scheduled = true;
                CompletableFuture.delayedExecutor(reporter.dueNanos() - now, TimeUnit.NANOSECONDS, TaskThreads::start)
                        .execute(node.inTrace(this::publishDeferred));
            }
        }
        return published == null || published.isEmpty()
                ? publisher.withdraw(FactNames.READINGS)
                : publisher.publish(FactNames.READINGS, published.encode());
    }

    private synchronized void publishDeferred() {
        scheduled = false;
        if (node.running()) {
            var _ = publish();
        }
    }
}
