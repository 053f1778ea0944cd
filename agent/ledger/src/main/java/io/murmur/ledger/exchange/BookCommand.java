package io.murmur.ledger.exchange;

import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.protocol.wire.Bytes;

/** A command to an order book. */
sealed interface BookCommand {
    RecordFormat<BookCommand> FORMAT = new RecordFormat<>(BookCommand.class);

    /**
     * A limit order. The book does not deduplicate orders, so that an audit can detect one applied twice.
     *
     * @param number higher than those of the trader's earlier orders
     * @param whole whether the order is fill-or-kill
     * @param transfer cash that the trader moves from or to another book in the same transaction
     */
    record Order(int trader, long number, boolean buys, int price, int quantity, boolean whole, long transfer)
            implements BookCommand {}

    /** Resolves an in-doubt order by rejecting it from now on. Returns the trader's account. */
    record Settle(int trader, long number) implements BookCommand {}

    /** Returns a {@link BookStatement}. */
    record Inspect() implements BookCommand {}

    default LedgerStep at(String symbol) {
        return new LedgerStep.Call(ExchangeMachine.NAME, symbol, Bytes.of(FORMAT.encode(this)));
    }
}
