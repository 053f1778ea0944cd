package io.murmur.ledger.state;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerValue;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/** The answers to each sender's last parcel, so that a repeated parcel is answered and not applied (Ongaro, 6.3). */
final class Receipts {

    /** Ten times the longest deadline. */
    static final long KEPT_MILLIS = 600_000;

    private static final int SENDERS_MAX = 16_384;

    record Receipt(long sender, long sequence, long atMillis, List<ShardAnswer> answers) {}

    private final LinkedHashMap<Long, Receipt> oldestFirst = new LinkedHashMap<>();

    List<ShardAnswer> once(CommandBatch parcel, long nowMillis, Function<CommandBatch, List<ShardAnswer>> apply) {
        while (!oldestFirst.isEmpty()
                && nowMillis
                                - requireNonNull(oldestFirst.firstEntry())
                                        .getValue()
                                        .atMillis()
                        > KEPT_MILLIS) {
            oldestFirst.pollFirstEntry();
        }
        Receipt last = oldestFirst.get(parcel.sender());
        if (last != null && last.sequence() == parcel.sequence()) {
            return last.answers();
        }
        if (last == null ? oldestFirst.size() >= SENDERS_MAX : last.sequence() > parcel.sequence()) {
            // Without a receipt, a copy of the parcel may yet be applied. Only this answer is true of that.
            return Collections.nCopies(
                    parcel.commands().size(),
                    new ShardAnswer.Failed(
                            LedgerException.Reason.OUTCOME_UNKNOWN,
                            "the request is outdated, or too many agents use the shard"));
        }
        List<ShardAnswer> answers = apply.apply(parcel);
        put(new Receipt(parcel.sender(), parcel.sequence(), nowMillis, answers));
        return answers;
    }

    /** Drops the answers with values up to a time. A retry of such a command is still not applied again. */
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
