package io.murmur.sidecar.feature.service;

import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.query.index.Lookup;
import io.murmur.hierarchical.query.index.LookupStatus;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.telemetry.trace.TokenBucket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's answers to this agent's lookups, readable from any thread. Reading an answer keeps its lookup alive, at
 * the price of one command to the event loop every {@link #RENEWAL_NANOS}.
 */
final class IndexedServices {
    private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long RENEWAL_NANOS = KEEP_NANOS / 3;
    /** The kernel answers sooner, unless the event loop is stuck. */
    private static final int ANSWER_SECONDS_MAX = 20;

    private final Node node;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    /** Each new name costs subscriptions up to the top, even if no service has it. */
    private final TokenBucket newNames = new TokenBucket(ServiceIndex.LOOKUPS_MAX);

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final AtomicLong changes = new AtomicLong();

    /** One answer. Its rows are decoded by the first reader, rather than on the event loop. */
    static final class Answer {
        private final Lookup lookup;
        private final long atNanos;
        private final int healthyRows;
        private volatile @Nullable List<RemoteInstance> instances;

        private Answer(Lookup lookup, long atNanos) {
            this.lookup = lookup;
            this.atNanos = atNanos;
            this.healthyRows = InstanceRow.countHealthy(lookup.rows());
        }

        LookupStatus status() {
            return lookup.status();
        }

        List<RemoteInstance> instances() {
            List<RemoteInstance> decoded = instances;
            if (decoded == null) {
                decoded = RemoteInstance.of(lookup.rows());
                instances = decoded;
            }
            return decoded;
        }

        /** Returns whether the answer omits instances, or healthy ones, because there are too many. */
        boolean omits(boolean includeUnhealthy) {
            return status().truncated() && (includeUnhealthy || healthyRows < status().healthy());
        }

        boolean isCurrent() {
            return status().freshness() == LookupStatus.Freshness.CURRENT;
        }

        CoverageDocument coverage(Node node) {
            LookupStatus status = status();
            if (isCurrent()) {
                return CoverageDocument.of(
                        status.coverage(), status.partial() ? Gathered.Outcome.PARTIAL : Gathered.Outcome.WHOLE, 0);
            }
            long sinceMillis = status.freshness() == LookupStatus.Freshness.STALE
                    ? TimeUnit.NANOSECONDS.toMillis(node.nowNanos() - atNanos)
                    : 0;
            return CoverageDocument.of(status.coverage(), Gathered.Outcome.CUT_OFF, status.ageMillis() + sinceMillis);
        }
    }

    /** One lookup of the kernel. */
    static final class Entry {
        private final CompletableFuture<Boolean> answered =
                new CompletableFuture<Boolean>().completeOnTimeout(false, ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        private final AtomicLong renewalNanos;
        private volatile @Nullable Answer answer;

        private Entry(long renewalNanos) {
            this.renewalNanos = new AtomicLong(renewalNanos);
        }

        @Nullable
        Answer answer() {
            return answer;
        }

        /** Completes with the first answer, or when none can be expected. May complete on the event loop. */
        CompletableFuture<?> answered() {
            return answered;
        }
    }

    IndexedServices(Node node) {
        this.node = node;
        node.gathers().addIndexListener(this::onEvent);
    }

    /** Starts or extends a lookup. Returns null if too many have started in this second. */
    @Nullable
    Entry lookUp(String service) {
        long now = node.nowNanos();
        Entry entry = entries.get(service);
        if (entry == null) {
            if (!newNames.tryAcquire(now)) {
                return null;
            }
            entry = entries.computeIfAbsent(service, _ -> new Entry(now));
        }
        long due = entry.renewalNanos.get();
        if (now - due >= 0 && entry.renewalNanos.compareAndSet(due, now + RENEWAL_NANOS)) {
            renew(service, entry, now);
        }
        return entry;
    }

    private void renew(String service, Entry entry, long now) {
        var _ = node.gathers().lookUp(service, KEEP_NANOS).exceptionally(_ -> {
            entry.renewalNanos.set(now);
            if (entry.answer == null) {
                entries.remove(service, entry);
                entry.answered.complete(false);
            }
            return false;
        });
    }

    /** Returns the answer of a lookup without extending it, or null. */
    @Nullable
    Answer peek(String service) {
        Entry entry = entries.get(service);
        return entry == null ? null : entry.answer;
    }

    private void onEvent(IndexEvent event) {
        switch (event) {
            case IndexEvent.Answered answered -> onAnswer(answered.service(), answered.lookup());
            case IndexEvent.Expired expired -> {
                Entry entry = entries.remove(expired.service());
                if (entry != null) {
                    entry.answered.complete(false);
                }
            }
            case IndexEvent.Refused _ -> {}
        }
    }

    @SuppressWarnings("ReferenceEquality") // the kernel reuses an unchanged list
    private void onAnswer(String service, Lookup lookup) {
        long now = node.nowNanos();
        Entry entry = entries.computeIfAbsent(service, _ -> new Entry(now));
        Answer before = entry.answer;
        Answer answer = new Answer(lookup, now);
        boolean sameRows = before != null && before.lookup.rows() == lookup.rows();
        answer.instances = before != null && sameRows ? before.instances : null;
        entry.answer = answer;
        if (!sameRows && (before != null || !lookup.rows().isEmpty())) {
            changes.incrementAndGet();
        }
        entry.answered.complete(true);
        if (before != null) {
            listeners.forEach(Runnable::run);
        }
    }

    /** Returns a counter that increases whenever the instances of an answer change. */
    long changes() {
        return changes.get();
    }

    /** Adds a listener that runs on the event loop when an answer replaces another. */
    void addListener(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }
}
