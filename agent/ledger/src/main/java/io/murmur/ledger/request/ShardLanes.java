package io.murmur.ledger.request;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.state.ChangeFeed;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** This agent's request queues, one for each shard. */
public final class ShardLanes implements ShardCalls {
    private static final Duration QUERY_ATTEMPT = Duration.ofSeconds(2);

    private final Charter charter;
    private final ShardRoutes routes;
    private final List<ShardLane> lanes;
    private final LockWaiters waiters = new LockWaiters(this);
    private volatile boolean closed;

    /** Creates lanes that try another member if one has not responded within {@code attempt}. */
    public ShardLanes(Charter charter, ShardRoutes routes, Duration attempt) {
        this.charter = charter;
        this.routes = routes;
        this.lanes = IntStream.range(0, charter.shards())
                .mapToObj(shard -> new ShardLane(shard, routes, attempt))
                .toList();
    }

    @Override
    public CompletableFuture<ShardAnswer> submit(int shard, ShardCommand command, RequestContext context) {
        return lanes.get(shard).submit(command, context);
    }

    /** Runs a task that must not throw, and lets the commands that it submits to a shard share a batch. */
    void together(int shard, Runnable task) {
        lanes.get(shard).sendAfter(task);
    }

    public LockWaiters waiters() {
        return waiters;
    }

    /** Sends a leader a request that needs no log entry, retrying until the deadline. */
    <T extends PeerReply> CompletableFuture<T> query(
            int shard, PeerRequest.Body request, Class<T> expected, RequestContext context) {
        return routes.send(shard, request, QUERY_ATTEMPT)
                .exceptionally(_ -> new PeerReply.Declined("no answer"))
                .thenCompose(reply -> {
                    if (expected.isInstance(reply)) {
                        return CompletableFuture.completedFuture(expected.cast(reply));
                    }
                    if (reply instanceof PeerReply.Rejected rejected) {
                        throw new LedgerException(rejected.reason(), rejected.message());
                    }
                    if (closed || context.isExpired()) {
                        throw new LedgerException(
                                LedgerException.Reason.UNAVAILABLE, "shard " + shard + " is unavailable");
                    }
                    return CompletableFuture.completedFuture(reply)
                            .thenComposeAsync(_ -> query(shard, request, expected, context), ShardLane.later(50));
                });
    }

    CompletableFuture<ChangeFeed.Stretch> follow(int shard, String prefix, long after, RequestContext context) {
        return query(shard, new PeerRequest.Follow(prefix, after), PeerReply.Changes.class, context)
                .thenApply(PeerReply.Changes::stretch);
    }

    /** Calls all shards concurrently. */
    <T> CompletableFuture<List<T>> each(IntFunction<CompletableFuture<T>> call) {
        List<CompletableFuture<T>> answers =
                IntStream.range(0, lanes.size()).mapToObj(call).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
    }

    Charter charter() {
        return charter;
    }

    ShardRoutes routes() {
        return routes;
    }

    public void close() {
        closed = true;
        lanes.forEach(ShardLane::close);
    }
}
