package io.murmur.ledger.request;

import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardCommand;
import java.util.concurrent.CompletableFuture;

/** Submits commands to shards, which apply each at most once. */
public interface ShardCalls {

    /** Returns the result, which is never {@code Again} or {@code Failed}, or fails with a {@link LedgerException}. */
    CompletableFuture<ShardAnswer> submit(int shard, ShardCommand command, RequestTerms terms);

    default CompletableFuture<Boolean> flag(int shard, ShardCommand command, RequestTerms terms) {
        return submit(shard, command, terms).thenApply(answer -> ((ShardAnswer.Flag) answer).value());
    }

    default CompletableFuture<LedgerResult> result(int shard, ShardCommand command, RequestTerms terms) {
        return submit(shard, command, terms).thenApply(answer -> ((ShardAnswer.Ran) answer).result());
    }

    default CompletableFuture<ShardAnswer.Marked> mark(int shard, RequestTerms terms) {
        return submit(shard, new ShardCommand.Mark(), terms).thenApply(ShardAnswer.Marked.class::cast);
    }
}
