package io.murmur.ledger.request;

import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.state.BlockedWaiters;
import io.murmur.ledger.state.ChangeFeed;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.Sharding;
import io.murmur.ledger.state.StepRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * This agent's sessions that wait for locks. Those of one lock share a long poll, which wakes a waiter only when it may
 * get a permit. Waking is a hint: the waiter must still acquire the permit through the log.
 *
 * <p>If all waiters retried at each release, a handover would cost a command for each of them instead of one.
 */
public final class LockWaiters {

    /** Half of the time after which a shard drops a waiter that has not retried. */
    public static final long RENEW_MILLIS = 1500;

    private record Waiter(long session, long sinceNanos, long position, CompletableFuture<Boolean> woken) {}

    /** The waiters of a lock that is being polled, and the latest response. */
    private static final class Poll {
        final List<Waiter> waiters = new ArrayList<>();
        BlockedWaiters blocked;
        /** The lock after this agent's latest grant. */
        @Nullable
        LedgerLock granted;

        /** The poll misses earlier changes, so a waiter that was refused before this position retries at once. */
        Poll(long position) {
            blocked = new BlockedWaiters(position, Set.of());
        }
    }

    private final ShardLanes lanes;
    private final Map<String, Poll> polls = new HashMap<>();

    LockWaiters(ShardLanes lanes) {
        this.lanes = lanes;
    }

    /** Completes when a session that got no permit at a position should retry. */
    CompletableFuture<Boolean> await(String lock, long session, long sinceNanos, long position) {
        Waiter waiter = new Waiter(session, sinceNanos, position, new CompletableFuture<>());
        Poll poll;
        boolean first;
        synchronized (this) {
            first = !polls.containsKey(lock);
            poll = polls.computeIfAbsent(lock, _ -> new Poll(position));
            if (poll.blocked.wakes(session, position)) {
                return CompletableFuture.completedFuture(true);
            }
            poll.waiters.add(waiter);
        }
        if (first) {
            follow(lock, poll, position);
        }
        return waiter.woken;
    }

    synchronized void onGranted(LedgerLock lock) {
        Poll poll = polls.get(lock.name());
        if (poll != null) {
            poll.granted = lock;
        }
    }

    /**
     * Submits a command that frees a session's permits. The oldest waiter here retries in the same batch, so if it is
     * next, the handover takes one log entry instead of two.
     */
    CompletableFuture<Boolean> free(long session, ShardCommand command, RequestContext context) {
        List<Waiter> next = new ArrayList<>();
        synchronized (this) {
            for (Poll poll : polls.values()) {
                if (poll.granted != null && poll.granted.token(session).isPresent() && !poll.waiters.isEmpty()) {
                    next.add(Collections.min(poll.waiters, Comparator.comparingLong(Waiter::sinceNanos)));
                    poll.waiters.remove(next.getLast());
                }
            }
        }
        List<CompletableFuture<Boolean>> freed = new ArrayList<>();
        lanes.together(Sharding.LOCK_SHARD, () -> {
            freed.add(lanes.flag(Sharding.LOCK_SHARD, command, context));
            wake(next);
        });
        return freed.getFirst();
    }

    /** Makes all waiters retry together, which keeps their places. The owner calls it every {@link #RENEW_MILLIS}. */
    public void renew() {
        List<Waiter> all = new ArrayList<>();
        synchronized (this) {
            for (Poll poll : polls.values()) {
                all.addAll(poll.waiters);
                poll.waiters.clear();
            }
        }
        wake(all);
    }

    private void follow(String lock, Poll poll, long position) {
        RequestContext context = RequestContext.within(Duration.ofMillis(RENEW_MILLIS));
        var _ = lanes.follow(Sharding.LOCK_SHARD, StepRules.lockSubject(lock), position, context)
                .whenComplete((stretch, _) -> onResponse(lock, poll, stretch));
    }

    /** A failed poll wakes all. Their retries report the failure, or start another poll. */
    private void onResponse(String lock, Poll poll, ChangeFeed.@Nullable Stretch stretch) {
        List<Waiter> due = new ArrayList<>();
        boolean continues;
        synchronized (this) {
            if (stretch != null && !stretch.changes().isEmpty()) {
                poll.blocked = BlockedWaiters.of(stretch.changes().getLast());
            }
            poll.waiters.removeIf(waiter ->
                    (stretch == null || poll.blocked.wakes(waiter.session, waiter.position)) && due.add(waiter));
            continues = !poll.waiters.isEmpty();
            if (!continues) {
                polls.remove(lock);
            }
        }
        wake(due);
        if (continues && stretch != null) {
            follow(lock, poll, stretch.position());
        }
    }

    private void wake(List<Waiter> waiters) {
        lanes.together(Sharding.LOCK_SHARD, () -> waiters.forEach(waiter -> waiter.woken.complete(true)));
    }
}
