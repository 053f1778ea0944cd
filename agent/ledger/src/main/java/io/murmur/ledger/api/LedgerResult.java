package io.murmur.ledger.api;

import java.util.List;

/**
 * The outcome of a transaction.
 *
 * @param refusedStep the index of the step that failed, or -1 if the transaction committed
 * @param reason why that step failed, or empty
 * @param values one for each step if committed; otherwise only the value that the failed step read
 */
public record LedgerResult(int refusedStep, String reason, List<LedgerValue> values) {

    public static LedgerResult of(List<LedgerValue> values) {
        return new LedgerResult(-1, "", values);
    }

    public boolean committed() {
        return refusedStep < 0;
    }

    /** Returns the value of the last step, or of the step that failed. */
    public LedgerValue last() {
        return values.getLast();
    }
}
