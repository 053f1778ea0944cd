package io.murmur.ledger.exchange;

import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.PartitionRecords;
import io.murmur.protocol.wire.Bytes;

/** The exchange as a state machine. Each symbol is a partition. */
public final class ExchangeMachine implements LedgerMachine {
    static final String NAME = "exchange";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Bytes apply(Bytes command, PartitionRecords records) {
        OrderBook book = new OrderBook(records);
        return switch (BookCommand.FORMAT.decode(command.toArray())) {
            case BookCommand.Order order -> {
                book.place(order);
                yield Bytes.NONE;
            }
            case BookCommand.Settle settle -> Bytes.of(TraderAccount.FORMAT.encode(book.settle(settle)));
            case BookCommand.Inspect _ -> Bytes.of(BookStatement.FORMAT.encode(book.statement()));
        };
    }
}
