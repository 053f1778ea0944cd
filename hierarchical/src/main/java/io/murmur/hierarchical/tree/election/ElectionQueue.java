package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Rate-limits a member's outgoing election messages. Messages over the limit are queued in order; delay never makes an
 * election message unsafe.
 */
final class ElectionQueue {
    /** The maximum number of datagrams in any {@link #WINDOW_NANOS} of real time. */
    static final int DATAGRAMS_MAX = 24;

    static final long WINDOW_NANOS = 200_000_000L;

    /** The retry delay when the host's own send limit is reached. */
    private static final long RETRY_NANOS = 50_000_000L;

    private static final int WAITING_MAX = 128;

    private final ElectionContext context;
    /** Null while empty. */
    private @Nullable ArrayDeque<Pending> waiting;
    /** The send times of the datagrams in the current window. */
    private long[] sentNanos = new long[DATAGRAMS_MAX / 2];

    private int sent;
    private long timerToken;

    private record Pending(long to, ElectionMessage message) {
        /** Excludes a transfer, which the leader's own change of role would withdraw before it is sent. */
        boolean isRequestFrom(long member) {
            return message instanceof ElectionMessage.Relayable circular
                    && circular.origin() == member
                    && !(message instanceof ElectionMessage.Transfer);
        }
    }

    /** Starts with one datagram, which was sent at {@code lastNanos}. */
    ElectionQueue(ElectionContext context, long lastNanos) {
        this.context = context;
        sentNanos[sent++] = lastNanos;
    }

    /** Returns whether no message is waiting, and none was sent in the current window. */
    boolean isIdle() {
        return waiting == null && hasCapacity() && sent == 0;
    }

    /** Sends a message as soon as the limit allows. Drops it if the queue is full. */
    void send(long to, ElectionMessage message) {
        ArrayDeque<Pending> queued = waiting;
        if (queued != null) {
            if (queued.size() < WAITING_MAX) {
                queued.add(new Pending(to, message));
            }
        } else if (!hasCapacity() || !dispatch(to, message)) {
            retry(to, message);
        }
    }

    /** Queues the first message that could not be sent. */
    void retry(long to, ElectionMessage message) {
        assert waiting == null : "drops the waiting messages";
        waiting = new ArrayDeque<>();
        waiting.add(new Pending(to, message));
        scheduleRetry();
    }

    /** Returns whether messages are waiting. */
    boolean isFull() {
        return waiting != null;
    }

    /** Returns whether two thirds of the limit are used. The rest is reserved for heartbeats and acknowledgements. */
    boolean isBusy() {
        return isFull() || !hasCapacity() || sent >= DATAGRAMS_MAX * 2 / 3;
    }

    void withdraw() {
        if (waiting != null) {
            waiting.removeIf(pending -> pending.isRequestFrom(context.id));
            waiting = waiting.isEmpty() ? null : waiting;
        }
    }

    void fire(long token) {
        ArrayDeque<Pending> queued = waiting;
        if (token != timerToken || queued == null) {
            return;
        }
        Pending next = queued.peek();
        while (next != null && hasCapacity() && dispatch(next.to, next.message)) {
            queued.remove();
            next = queued.peek();
        }
        if (next != null) {
            scheduleRetry();
        } else {
            waiting = null;
        }
    }

    /**
     * Schedules a retry: when the oldest datagram leaves the window, or after a short delay if the host declined to
     * send.
     */
    private void scheduleRetry() {
        timerToken = context.schedule(
                sent < DATAGRAMS_MAX ? RETRY_NANOS : sentNanos[0] + windowNanos(context.settings) - context.nowNanos);
    }

    static long windowNanos(ElectionSettings settings) {
        return (long) (WINDOW_NANOS * (1 + settings.clockDrift()));
    }

    private boolean hasCapacity() {
        long sinceNanos = context.nowNanos - windowNanos(context.settings);
        int expired = 0;
        while (expired < sent && sentNanos[expired] <= sinceNanos) {
            expired++;
        }
        if (expired > 0) {
            sent -= expired;
            System.arraycopy(sentNanos, expired, sentNanos, 0, sent);
        }
        return sent < DATAGRAMS_MAX;
    }

    private boolean dispatch(long to, ElectionMessage message) {
        assert sent < DATAGRAMS_MAX : "exceeds the send limit";
        boolean accepted = context.transmit(to, message);
        if (accepted) {
            if (sent == sentNanos.length) {
                sentNanos = Arrays.copyOf(sentNanos, DATAGRAMS_MAX);
            }
            sentNanos[sent++] = context.nowNanos;
        }
        return accepted;
    }
}
