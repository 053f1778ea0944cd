package io.murmur.ledger.exchange;

import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.protocol.wire.Bytes;

/** What an order book is asked. */
sealed interface BookCommand {
    RecordFormat<BookCommand> FORMAT = new RecordFormat<>(BookCommand.class);

    /**
     * A limit order. The book does not look for duplicates, so an audit would show one.
     *
     * @param number higher than those of the trader's earlier orders
     * @param whole whether it is refused unless it is filled at once
     * @param transfer cash that the trader brings from another book in the same transaction, or takes there
     */
    record Order(int trader, long number, boolean buys, int price, int quantity, boolean whole, long transfer)
            implements BookCommand {}

    /** Ends the doubt about an order: it is refused from now on. The answer is the trader's account. */
    record Settle(int trader, long number) implements BookCommand {}

    /** Asks for a {@link BookStatement}. */
    record Inspect() implements BookCommand {}

    default LedgerStep at(String symbol) {
        return new LedgerStep.Call(ExchangeMachine.NAME, symbol, Bytes.of(FORMAT.encode(this)));
    }
}
