package io.murmur.ledger.api;

import java.util.List;

/**
 * How a transaction ended.
 *
 * @param refusedStep the index of a step that refused, or -1 if the transaction is committed
 * @param reason why that step refused, or empty
 * @param values one for each step if committed; otherwise only what the refusing step found
 */
public record LedgerResult(int refusedStep, String reason, List<LedgerValue> values) {

    public static LedgerResult of(List<LedgerValue> values) {
        return new LedgerResult(-1, "", values);
    }

    public boolean committed() {
        return refusedStep < 0;
    }

    /** Returns the value of the last step, or of the one that refused. */
    public LedgerValue last() {
        return values.getLast();
    }
}
