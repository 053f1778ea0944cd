package io.murmur.sidecar.feature.call;

import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the calls that wait for the same workers are sent, oldest first. Other callers share those workers, so
 * their free places are not known. The queue keeps as many calls running as were running at the last refusal, and
 * probes for more places on each tick. Its work therefore does not grow with the calls that wait.
 */
final class CallQueue<T> {
    private static final int WINDOW_AT_FIRST = 32;
    private static final int STEP_MAX = 256;

    private final NavigableMap<Long, T> waiting = new TreeMap<>();
    private final Set<Long> sent = new HashSet<>();
    private int window = WINDOW_AT_FIRST;
    private int step = WINDOW_AT_FIRST;

    /** The first call that the last increase of the window let through. */
    private long probe;

    /** Adds a new call, or returns a refused one to its position. Older calls have lower numbers. */
    void add(long number, T call) {
        if (isEmpty()) {
            probe = number;
        }
        waiting.put(number, call);
        if (sent.remove(number)) {
            window = sent.size();
            step = 1;
        }
    }

    /** Returns the next call to send, or null if none is due. */
    @Nullable
    T poll() {
        if (waiting.isEmpty() || sent.size() >= window) {
            return null;
        }
        long oldest = waiting.firstKey();
        sent.add(oldest);
        return waiting.remove(oldest);
    }

    void remove(long number) {
        waiting.remove(number);
        sent.remove(number);
    }

    /** Increases the window, unless the last probe may yet be refused. */
    void tick(LongPredicate isAccepted) {
        if (!waiting.isEmpty() && (!sent.contains(probe) || isAccepted.test(probe))) {
            probe = waiting.firstKey();
            window += step;
            step = Math.min(STEP_MAX, 2 * step);
        }
    }

    boolean isWaiting(long number) {
        return waiting.containsKey(number);
    }

    List<T> waiting() {
        return List.copyOf(waiting.values());
    }

    boolean isEmpty() {
        return waiting.isEmpty() && sent.isEmpty();
    }
}
