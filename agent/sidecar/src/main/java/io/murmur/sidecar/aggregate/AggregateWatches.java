package io.murmur.sidecar.aggregate;

import io.murmur.hierarchical.aggregate.Definition;
import io.murmur.sidecar.aggregate.AggregateDocuments.AggregateDefinitionDocument;
import io.murmur.sidecar.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiResponse;
import io.murmur.sidecar.http.LatestValueStream;
import io.murmur.sidecar.http.LatestValueStream.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Polls the aggregates that clients watch, because no event announces a change in another group. Equal watches share
 * one poll, which ends with the last of them.
 */
final class AggregateWatches {
    static final String EVENT = "aggregate";

    /** In a tree most polls reuse a recent gather. */
    private static final long INTERVAL_MILLIS = 500;

    private final AggregateRequests requests;
    private final AggregateReader reader;
    private final Map<Subject, Poll> polls = new HashMap<>();

    private record Subject(String name, List<Double> quantiles) {}

    AggregateWatches(AggregateRequests requests, AggregateReader reader) {
        this.requests = requests;
        this.reader = reader;
    }

    ApiResponse watch(Definition definition, List<Double> quantiles) {
        Subject subject = new Subject(definition.name(), quantiles);
        return LatestValueStream.response(
                EVENT,
                requests.node().config().api().heartbeat().nanos(),
                listener -> subscribe(subject, definition, listener),
                listener -> unsubscribe(subject, listener),
                () -> latest(subject));
    }

    private synchronized void subscribe(Subject subject, Definition definition, Runnable listener) {
        Poll poll = polls.computeIfAbsent(subject, _ -> new Poll(definition, subject.quantiles));
        poll.listeners.add(listener);
        if (poll.listeners.size() == 1) {
            Thread.startVirtualThread(poll);
        }
    }

    private synchronized void unsubscribe(Subject subject, Runnable listener) {
        Poll poll = polls.get(subject);
        if (poll != null && poll.listeners.remove(listener) && poll.listeners.isEmpty()) {
            polls.remove(subject);
        }
    }

    private synchronized @Nullable Snapshot latest(Subject subject) {
        Poll poll = polls.get(subject);
        return poll == null ? null : poll.latest;
    }

    private final class Poll implements Runnable {
        private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
        private final List<Double> quantiles;
        private Definition definition;
        private volatile @Nullable Snapshot latest;

        Poll(Definition definition, List<Double> quantiles) {
            this.definition = definition;
            this.quantiles = quantiles;
        }

        @Override
        public void run() {
            if (!listeners.isEmpty() && requests.node().running()) {
                try {
                    refresh();
                } finally {
                    CompletableFuture.delayedExecutor(
                                    INTERVAL_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                            .execute(this);
                }
            }
        }

        private void refresh() {
            AggregateDocument document;
            try {
                document = read();
            } catch (ApiException e) {
                return; // the agent is overloaded, and the next poll retries
            }
            CoverageDocument coverage = document.coverage();
            // the age alone is no change
            latest = new Snapshot(
                    document,
                    new AggregateDocument(
                            document.definition(),
                            document.figures(),
                            coverage == null ? null : coverage.olderBy(-coverage.ageMillis()),
                            null));
            listeners.forEach(Runnable::run);
        }

        private AggregateDocument read() throws ApiException {
            Definition current = requests.find(definition.name());
            if (current == null) {
                return new AggregateDocument(AggregateDefinitionDocument.of(definition), null, null, null);
            }
            definition = current;
            return reader.poll(current, quantiles);
        }
    }
}
