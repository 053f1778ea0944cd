package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.wire.Bytes;
import java.time.Duration;
import java.util.List;

/** A command in a shard's log. New cases go last. */
public sealed interface ShardCommand {
    /** A condition on this key only fills the log. */
    String PADDING_KEY = "\0padding";

    /** A single-shard transaction. */
    record Run(List<LedgerStep> steps) implements ShardCommand {}

    /** Prepares this shard's part of a transaction over {@code shards}. The first of them is the coordinator. */
    record Prepare(long transaction, List<Integer> shards, List<LedgerStep> steps) implements ShardCommand {}

    /** Proposes commit or abort to the coordinator, which returns the final decision. */
    record Decide(long transaction, boolean commit) implements ShardCommand {}

    /** Commits or aborts at a participant. */
    record Finish(long transaction, boolean commit) implements ShardCommand {}

    /** Lets the coordinator drop its decision, after all participants have applied it. */
    record Forget(long transaction) implements ShardCommand {}

    /** Lists keys, once the transactions that were open at {@code askedMillis} by the shard's clock have finished. */
    record Scan(String prefix, String after, int limit, long askedMillis) implements ShardCommand {
        /** Needs no mark, but new transactions could block it for ever. Its sender therefore gets {@code Again}. */
        public static final long ANY_TIME = Long.MAX_VALUE;
    }

    /** Returns the position of the last change, and the time. Like any command, it advances the shard's clock. */
    record Mark() implements ShardCommand {}

    record OpenSession(String owner, Duration ttl) implements ShardCommand {}

    record RenewSession(long session) implements ShardCommand {}

    record CloseSession(long session) implements ShardCommand {}

    record ListSessions() implements ShardCommand {}

    /** Acquires a permit. If none is free, the session stays in the queue only if {@code queue} is set. */
    record Acquire(String name, long session, int permits, Bytes value, boolean queue) implements ShardCommand {}

    record Release(String name, long session) implements ShardCommand {}

    record ReadLock(String name) implements ShardCommand {}

    /** A step of a restore. */
    record Restore(long id, RestoreStep step) implements ShardCommand {}

    /** Returns whether the command is read-only, so that a lost response leaves no doubt. */
    default boolean isReadOnly() {
        return switch (this) {
            case Run run -> run.steps().stream().noneMatch(StepRules::mayWrite);
            case Scan _, Mark _, ListSessions _, ReadLock _ -> true;
            default -> false;
        };
    }

    /** Returns whether this must go through the log. The sender of a mark or of padding waits for its entry. */
    default boolean needsEntry() {
        return switch (this) {
            case Mark _ -> true;
            case Run run
            when run.steps().stream()
                    .anyMatch(step -> step instanceof LedgerStep.ExpectValue it
                            && it.key().equals(PADDING_KEY)) -> true;
            default -> !isReadOnly();
        };
    }

    /** Returns an upper bound on the encoded size. */
    default int weight() {
        return switch (this) {
            case Run run -> StepRules.weight(run.steps());
            case Prepare prepare -> 128 + StepRules.weight(prepare.steps());
            case Decide _, Finish _, Forget _, Mark _, RenewSession _, CloseSession _, ListSessions _ -> 16;
            case Restore(long _, RestoreStep.Load(List<LedgerValue> rows)) ->
                rows.stream()
                        .mapToInt(
                                row -> 20 + 3 * row.key().length() + row.value().length())
                        .reduce(32, Integer::sum);
            case Restore _ -> 32;
            case Scan _, OpenSession _, Acquire _, Release _, ReadLock _ -> 3 * LedgerLimits.KEY_BYTES_MAX;
        };
    }
}
