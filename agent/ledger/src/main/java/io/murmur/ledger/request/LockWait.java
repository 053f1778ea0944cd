package io.murmur.ledger.request;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.Sharding;
import io.murmur.ledger.state.StepRules;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One session's wait for a permit. It asks again whenever the lock changes, and each second to keep its place. */
final class LockWait {
    private static final long ASK_NANOS = 1_000_000_000;

    private final ShardLanes lanes;
    private final ShardCommand.Acquire wish;
    private final Supplier<RequestTerms> terms;
    private final RequestTerms patience;
    private final CompletableFuture<LedgerLock> result = new CompletableFuture<>();

    /** Whether the session was seen without a permit. One that it holds afterwards is due to this wait. */
    private volatile boolean queued;

    LockWait(ShardLanes lanes, ShardCommand.Acquire wish, Duration wait, Supplier<RequestTerms> terms) {
        this.lanes = lanes;
        this.wish = wish;
        this.terms = terms;
        this.patience = RequestTerms.within(wait);
    }

    CompletableFuture<LedgerLock> start() {
        ask();
        return result;
    }

    private void ask() {
        if (result.isCancelled()) {
            withdraw();
            return;
        }
        boolean stays = !patience.isOver();
        ShardCommand command =
                new ShardCommand.Acquire(wish.name(), wish.session(), wish.permits(), wish.value(), stays);
        var _ = lanes.submit(Sharding.LOCK_SHARD, command, terms.get()).whenComplete((answer, failure) -> {
            if (!(answer instanceof ShardAnswer.Locked(LedgerLock lock, long position))) {
                result.completeExceptionally(LedgerException.of(requireNonNull(failure)));
            } else if (stays && lock.token(wish.session()).isEmpty()) {
                queued = true;
                awaitChange(position);
            } else if (!result.complete(SessionCalls.forClients(lock))) {
                withdraw();
            }
        });
    }

    private void awaitChange(long position) {
        long nanos = Math.clamp(patience.endNanos() - System.nanoTime(), 0, ASK_NANOS);
        var _ = lanes.follow(
                        Sharding.LOCK_SHARD,
                        StepRules.lockSubject(wish.name()),
                        position,
                        RequestTerms.within(Duration.ofNanos(nanos)))
                .orTimeout(nanos, TimeUnit.NANOSECONDS)
                .whenComplete((_, _) -> ask());
    }

    private void withdraw() {
        if (queued) {
            var _ = lanes.submit(
                    Sharding.LOCK_SHARD, new ShardCommand.Release(wish.name(), wish.session()), terms.get());
        }
    }
}
