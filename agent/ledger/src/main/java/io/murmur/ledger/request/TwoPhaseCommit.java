package io.murmur.ledger.request;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.Sharding;
import io.murmur.ledger.state.StepRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Drives one transaction through two-phase commit. This agent has no durable state: the lowest shard is the
 * coordinator, and logs the decision. Shards are prepared in ascending order, so transactions cannot deadlock.
 *
 * <p>A prepared shard reserves every key that its steps read or write until it knows the outcome, which makes
 * transactions strictly serializable. Those keys are unavailable while the coordinator has no majority.
 */
public final class TwoPhaseCommit {
    private static final Duration FINISH_TIME = Duration.ofSeconds(3);

    private final ShardCalls calls;
    private final List<LedgerStep> steps;
    private final RequestContext context;
    private final LongSupplier ids;
    private final List<Integer> shardOfStep;
    private final List<Integer> shards;
    private final Map<Integer, LedgerValue> values = new TreeMap<>();

    TwoPhaseCommit(ShardCalls calls, int shardCount, List<LedgerStep> steps, RequestContext context, LongSupplier ids) {
        this.calls = calls;
        this.steps = steps;
        this.context = context;
        this.ids = ids;
        this.shardOfStep =
                steps.stream().map(step -> Sharding.shardOf(step, shardCount)).toList();
        this.shards = List.copyOf(new TreeSet<>(shardOfStep));
    }

    /**
     * Resolves an apparently abandoned transaction, and returns whether it committed. It aborts unless the coordinator
     * has already committed it. Any agent may do this at any time.
     */
    public static CompletableFuture<Boolean> resolve(ShardCalls calls, long id, List<Integer> shards) {
        return calls.flag(shards.getFirst(), new ShardCommand.Decide(id, false), RequestContext.within(FINISH_TIME))
                .thenCompose(committed -> finish(calls, id, shards, committed));
    }

    /** The coordinator may forget a commit only after every participant has applied it. */
    private static CompletableFuture<Boolean> finish(ShardCalls calls, long id, List<Integer> shards, boolean commit) {
        RequestContext context = RequestContext.within(FINISH_TIME);
        return CompletableFuture.allOf(shards.stream()
                        .skip(1)
                        .map(shard -> calls.submit(shard, new ShardCommand.Finish(id, commit), context))
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(_ -> commit
                        ? calls.submit(shards.getFirst(), new ShardCommand.Forget(id), context)
                                .thenApply(_ -> true)
                        : CompletableFuture.completedFuture(false));
    }

    CompletableFuture<LedgerResult> run() {
        return shards.size() == 1
                ? calls.result(shards.getFirst(), new ShardCommand.Run(steps), context)
                : prepare(ids.getAsLong(), 0);
    }

    private CompletableFuture<LedgerResult> prepare(long id, int prepared) {
        if (prepared == shards.size()) {
            return decide(id);
        }
        int shard = shards.get(prepared);
        List<Integer> own = IntStream.range(0, steps.size())
                .filter(step -> shardOfStep.get(step) == shard)
                .boxed()
                .toList();
        return calls.result(
                        shard,
                        new ShardCommand.Prepare(
                                id, shards, own.stream().map(steps::get).toList()),
                        context)
                .exceptionally(failure -> {
                    abort(id, prepared + 1);
                    throw withoutEffect(failure, shard);
                })
                .thenCompose(result -> {
                    if (!result.committed()) {
                        abort(id, prepared);
                        return CompletableFuture.completedFuture(
                                new LedgerResult(own.get(result.refusedStep()), result.reason(), result.values()));
                    }
                    for (int i = 0; i < own.size(); i++) {
                        values.put(own.get(i), result.values().get(i));
                    }
                    return prepare(id, prepared + 1);
                });
    }

    /** The caller need not wait for the participants: their keys stay reserved until they know the outcome. */
    private CompletableFuture<LedgerResult> decide(long id) {
        return calls.flag(shards.getFirst(), new ShardCommand.Decide(id, true), context)
                .exceptionally(failure -> {
                    var _ = resolve(calls, id, shards);
                    throw steps.stream().anyMatch(StepRules::mayWrite)
                            ? LedgerException.of(failure)
                            : withoutEffect(failure, shards.getFirst());
                })
                .thenCompose(committed -> {
                    var _ = finish(calls, id, shards, committed);
                    // A leader aborts a transaction that takes too long. It is then retried.
                    return committed
                            ? CompletableFuture.completedFuture(LedgerResult.of(List.copyOf(values.values())))
                            : run();
                });
    }

    /** Only this agent can propose to commit. Until it has, it may abort without consulting the coordinator. */
    private void abort(long id, int prepared) {
        for (int shard : shards.subList(0, prepared)) {
            var _ = calls.submit(shard, new ShardCommand.Finish(id, false), RequestContext.within(FINISH_TIME));
        }
    }

    private static LedgerException withoutEffect(Throwable failure, int shard) {
        LedgerException known = LedgerException.of(failure);
        return known.reason() == LedgerException.Reason.OUTCOME_UNKNOWN
                ? new LedgerException(LedgerException.Reason.UNAVAILABLE, "shard " + shard + " did not answer in time")
                : known;
    }
}
