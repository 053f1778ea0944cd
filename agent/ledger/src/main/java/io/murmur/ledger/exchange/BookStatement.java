package io.murmur.ledger.exchange;

import io.murmur.ledger.format.RecordFormat;
import java.util.List;

/** The content of one book. Bids and asks are in the order in which they would be filled. */
record BookStatement(Turnover turnover, List<TraderAccount> accounts, List<Resting> bids, List<Resting> asks) {
    static final RecordFormat<BookStatement> FORMAT = new RecordFormat<>(BookStatement.class);

    /** The unfilled part of an order. */
    record Resting(int trader, int price, int quantity) {
        static final RecordFormat<Resting> FORMAT = new RecordFormat<>(Resting.class);
    }

    /** The first three components count orders and fills; the others count shares. */
    record Turnover(long orders, long fills, int resting, long ordered, long traded, long cancelled) {
        static final RecordFormat<Turnover> FORMAT = new RecordFormat<>(Turnover.class);

        Turnover placed(int quantity) {
            return new Turnover(orders + 1, fills, resting, ordered + quantity, traded, cancelled);
        }

        Turnover filled(int quantity, boolean usedUp) {
            return new Turnover(orders, fills + 1, resting - (usedUp ? 1 : 0), ordered, traded + quantity, cancelled);
        }

        Turnover rested() {
            return new Turnover(orders, fills, resting + 1, ordered, traded, cancelled);
        }

        Turnover dropped(int quantity) {
            return new Turnover(orders, fills, resting, ordered, traded, cancelled + quantity);
        }
    }
}
