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

/** One session's wait for a permit. Retries whenever the lock changes, and every second to stay in the queue. */
final class LockWait {
    private static final long RETRY_NANOS = 1_000_000_000;

    private final ShardLanes lanes;
    private final ShardCommand.Acquire request;
    private final Supplier<RequestContext> context;
    private final RequestContext waitDeadline;
    private final CompletableFuture<LedgerLock> result = new CompletableFuture<>();

    /** Whether the session was seen without a permit. If so, any permit that it holds later came from this wait. */
    private volatile boolean queued;

    LockWait(ShardLanes lanes, ShardCommand.Acquire request, Duration wait, Supplier<RequestContext> context) {
        this.lanes = lanes;
        this.request = request;
        this.context = context;
        this.waitDeadline = RequestContext.within(wait);
    }

    CompletableFuture<LedgerLock> start() {
        tryAcquire();
        return result;
    }

    private void tryAcquire() {
        if (result.isCancelled()) {
            withdraw();
            return;
        }
        boolean stays = !waitDeadline.isExpired();
        ShardCommand command =
                new ShardCommand.Acquire(request.name(), request.session(), request.permits(), request.value(), stays);
        var _ = lanes.submit(Sharding.LOCK_SHARD, command, context.get()).whenComplete((answer, failure) -> {
            if (!(answer instanceof ShardAnswer.Locked(LedgerLock lock, long position))) {
                result.completeExceptionally(LedgerException.of(requireNonNull(failure)));
            } else if (stays && lock.token(request.session()).isEmpty()) {
                queued = true;
                awaitChange(position);
            } else if (!result.complete(SessionCalls.forClients(lock))) {
                withdraw();
            }
        });
    }

    private void awaitChange(long position) {
        long nanos = Math.clamp(waitDeadline.endNanos() - System.nanoTime(), 0, RETRY_NANOS);
        var _ = lanes.follow(
                        Sharding.LOCK_SHARD,
                        StepRules.lockSubject(request.name()),
                        position,
                        RequestContext.within(Duration.ofNanos(nanos)))
                .orTimeout(nanos, TimeUnit.NANOSECONDS)
                .whenComplete((_, _) -> tryAcquire());
    }

    private void withdraw() {
        if (queued) {
            var _ = lanes.submit(
                    Sharding.LOCK_SHARD, new ShardCommand.Release(request.name(), request.session()), context.get());
        }
    }
}
