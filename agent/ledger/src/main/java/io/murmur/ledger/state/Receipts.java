package io.murmur.ledger.state;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerValue;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/** Caches the results of each sender's last batch, so that a retry is not applied again (Ongaro's thesis, 6.3). */
final class Receipts {

    /** Ten times the longest deadline. */
    static final long RETENTION_MILLIS = 600_000;

    private static final int SENDERS_MAX = 16_384;

    record Receipt(long sender, long sequence, long atMillis, List<ShardAnswer> answers) {}

    private final LinkedHashMap<Long, Receipt> oldestFirst = new LinkedHashMap<>();

    List<ShardAnswer> once(CommandBatch batch, long nowMillis, Function<CommandBatch, List<ShardAnswer>> apply) {
        while (!oldestFirst.isEmpty()
                && nowMillis
                                - requireNonNull(oldestFirst.firstEntry())
                                        .getValue()
                                        .atMillis()
                        > RETENTION_MILLIS) {
            oldestFirst.pollFirstEntry();
        }
        Receipt last = oldestFirst.get(batch.sender());
        if (last != null && last.sequence() == batch.sequence()) {
            return last.answers();
        }
        if (last == null ? oldestFirst.size() >= SENDERS_MAX : last.sequence() > batch.sequence()) {
            // Without a receipt, a duplicate of the batch may still be applied, so the outcome is unknown.
            return Collections.nCopies(
                    batch.commands().size(),
                    new ShardAnswer.Failed(
                            LedgerException.Reason.OUTCOME_UNKNOWN,
                            "the request is outdated, or too many agents use the shard"));
        }
        List<ShardAnswer> answers = apply.apply(batch);
        put(new Receipt(batch.sender(), batch.sequence(), nowMillis, answers));
        return answers;
    }

    /** Drops the results that contain values, up to a time. A retry of such a command is still not applied again. */
    void forgetValues(long throughMillis) {
        oldestFirst.replaceAll((sender, receipt) -> receipt.atMillis() > throughMillis
                ? receipt
                : new Receipt(
                        sender,
                        receipt.sequence(),
                        receipt.atMillis(),
                        receipt.answers().stream().map(Receipts::withoutValues).toList()));
    }

    private static ShardAnswer withoutValues(ShardAnswer answer) {
        List<LedgerValue> values = switch (answer) {
            case ShardAnswer.Ran ran -> ran.result().values();
            case ShardAnswer.Scanned scanned -> scanned.values();
            default -> List.of();
        };
        return values.stream().allMatch(row -> row.value().length() == 0)
                ? answer
                : new ShardAnswer.Failed(LedgerException.Reason.OUTCOME_UNKNOWN, "the answer has been erased");
    }

    void put(Receipt receipt) {
        oldestFirst.putLast(receipt.sender(), receipt);
    }

    List<Receipt> all() {
        return List.copyOf(oldestFirst.values());
    }
}
