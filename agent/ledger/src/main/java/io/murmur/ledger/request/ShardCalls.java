package io.murmur.ledger.request;

import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import java.util.concurrent.CompletableFuture;

/** Submits commands to shards, which apply each at most once. */
public interface ShardCalls {

    /**
     * Returns the result, or fails with a {@link LedgerException}. The result is never {@code Failed}, and {@code Again}
     * only for a scan at {@link ShardCommand.Scan#ANY_TIME}.
     */
    CompletableFuture<ShardAnswer> submit(int shard, ShardCommand command, RequestContext context);

    default CompletableFuture<Boolean> flag(int shard, ShardCommand command, RequestContext context) {
        return submit(shard, command, context).thenApply(answer -> ((ShardAnswer.Flag) answer).value());
    }

    default CompletableFuture<LedgerResult> result(int shard, ShardCommand command, RequestContext context) {
        return submit(shard, command, context).thenApply(answer -> ((ShardAnswer.Ran) answer).result());
    }

    default CompletableFuture<ShardAnswer.Marked> mark(int shard, RequestContext context) {
        return submit(shard, new ShardCommand.Mark(), context).thenApply(ShardAnswer.Marked.class::cast);
    }
}
