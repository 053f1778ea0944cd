package io.murmur.hierarchical.tree.report;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Notifies the top leader when an absence last took longer than a split or merge. While ephemeral members come and go,
 * some group is always splitting or merging, so waiting for a swarm without any absence might never end.
 */
final class LongAbsences {
    private final long briefNanos;

    /** Since when each group has reported an absence. */
    private Map<Long, Long> sinceNanos = new LinkedHashMap<>(0);

    private long observedNanos;
    private long lastNanos;

    LongAbsences(long briefNanos, long nowNanos) {
        this.briefNanos = briefNanos;
        this.observedNanos = nowNanos;
        this.lastNanos = nowNanos;
    }

    /** Records the groups that report an absence now. */
    void observe(LongStream groups, long nowNanos) {
        lastNanos = lastNanos(nowNanos);
        observedNanos = nowNanos;
        Map<Long, Long> next = new LinkedHashMap<>(0);
        groups.forEach(group -> next.put(group, sinceNanos.getOrDefault(group, nowNanos)));
        sinceNanos = next;
    }

    /**
     * Returns the last time at which an absence had lasted too long. A time without observations counts as an absence.
     */
    long lastNanos(long nowNanos) {
        long oldestNanos = sinceNanos.values().stream().reduce(observedNanos, Math::min);
        return nowNanos - oldestNanos > briefNanos ? nowNanos : lastNanos;
    }
}
