package io.murmur.ledger.request;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.Sharding;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One session's wait for a permit. Retries when {@link LockWaiters} wakes it, and at its deadline. */
final class LockWait {
    private final ShardLanes lanes;
    private final ShardCommand.Acquire request;
    private final Supplier<RequestContext> context;
    private final RequestContext waitDeadline;
    private final long sinceNanos = System.nanoTime();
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
                awaitTurn(position);
            } else {
                lanes.waiters().onGranted(lock);
                if (!result.complete(SessionCalls.forClients(lock))) {
                    withdraw();
                }
            }
        });
    }

    private void awaitTurn(long position) {
        var _ = lanes.waiters()
                .await(request.name(), request.session(), sinceNanos, position)
                .completeOnTimeout(false, waitDeadline.endNanos() - System.nanoTime(), TimeUnit.NANOSECONDS)
                .thenRun(this::tryAcquire);
    }

    private void withdraw() {
        if (queued) {
            var _ = lanes.submit(
                    Sharding.LOCK_SHARD, new ShardCommand.Release(request.name(), request.session()), context.get());
        }
    }
}
