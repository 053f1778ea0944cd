package io.murmur.ledger.exchange;

import io.murmur.ledger.format.RecordFormat;

/**
 * A trader's position in one book. It starts at 0 and may be negative.
 *
 * @param orders how many of the trader's orders the book has accepted
 * @param last the number of the last accepted order
 * @param settled orders up to this number are rejected
 */
record TraderAccount(int trader, long cash, long shares, long orders, long last, long settled) {
    static final RecordFormat<TraderAccount> FORMAT = new RecordFormat<>(TraderAccount.class);

    TraderAccount placed(BookCommand.Order order) {
        return new TraderAccount(trader, cash + order.transfer(), shares, orders + 1, order.number(), settled);
    }

    TraderAccount bought(long quantity, long price) {
        return new TraderAccount(trader, cash - quantity * price, shares + quantity, orders, last, settled);
    }

    TraderAccount settledUpTo(long number) {
        return new TraderAccount(trader, cash, shares, orders, last, Math.max(settled, number));
    }
}
