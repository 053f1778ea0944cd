package io.murmur.ledger.exchange;

import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.api.PartitionRecords;
import io.murmur.ledger.exchange.BookStatement.Resting;
import io.murmur.ledger.exchange.BookStatement.Turnover;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.protocol.wire.Bytes;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One symbol's book during one command. The keys of resting orders sort by price and then by time. */
final class OrderBook {
    static final int TRADERS = 512;

    private static final int RESTING_MAX = 1000;
    private static final int QUANTITY_MAX = 100;
    private static final String BIDS = "bid/";
    private static final String ASKS = "ask/";
    private static final String ACCOUNTS = "trader/";
    private static final String TURNOVER = "turnover";

    private final PartitionRecords records;
    private Turnover turnover;

    OrderBook(PartitionRecords records) {
        this.records = records;
        this.turnover = records.get(TURNOVER)
                .map(bytes -> Turnover.FORMAT.decode(bytes.toArray()))
                .orElse(new Turnover(0, 0, 0, 0, 0, 0));
    }

    void place(BookCommand.Order order) {
        require(
                order.price() > 0 && order.quantity() > 0 && order.quantity() <= QUANTITY_MAX,
                "no such price or quantity");
        TraderAccount account = update(order.trader(), old -> old.placed(order));
        require(order.number() > account.settled(), "the trader has given up this order");
        turnover = turnover.placed(order.quantity());
        int left = match(order);
        // The ledger rolls back the fills, here and in the other books of the transaction.
        require(left == 0 || !order.whole(), "the book cannot fill the whole order");
        if (left > 0 && turnover.resting() < RESTING_MAX) {
            String rank = HexFormat.of().toHexDigits(order.buys() ? ~order.price() : order.price());
            String key = (order.buys() ? BIDS : ASKS) + rank + HexFormat.of().toHexDigits(turnover.orders());
            put(key, Resting.FORMAT, new Resting(order.trader(), order.price(), left));
            turnover = turnover.rested();
        } else {
            turnover = turnover.dropped(left);
        }
        put(TURNOVER, Turnover.FORMAT, turnover);
    }

    /** Matches an order against the best resting ones, at their prices. Returns the unfilled quantity. */
    private int match(BookCommand.Order order) {
        int left = order.quantity();
        String side = order.buys() ? ASKS : BIDS;
        for (var next = records.next(side, ""); left > 0 && next.isPresent(); next = records.next(side, "")) {
            LedgerValue row = next.get();
            Resting best = Resting.FORMAT.decode(row.value().toArray());
            if (order.buys() ? best.price() > order.price() : best.price() < order.price()) {
                break;
            }
            int quantity = Math.min(left, best.quantity());
            int bought = order.buys() ? quantity : -quantity;
            update(order.trader(), account -> account.bought(bought, best.price()));
            update(best.trader(), account -> account.bought(-bought, best.price()));
            if (quantity == best.quantity()) {
                records.delete(row.key());
            } else {
                put(row.key(), Resting.FORMAT, new Resting(best.trader(), best.price(), best.quantity() - quantity));
            }
            turnover = turnover.filled(quantity, quantity == best.quantity());
            left -= quantity;
        }
        return left;
    }

    TraderAccount settle(BookCommand.Settle settle) {
        return update(settle.trader(), account -> account.settledUpTo(settle.number()));
    }

    BookStatement statement() {
        return new BookStatement(
                turnover, all(ACCOUNTS, TraderAccount.FORMAT), all(BIDS, Resting.FORMAT), all(ASKS, Resting.FORMAT));
    }

    private TraderAccount update(int trader, UnaryOperator<TraderAccount> change) {
        require(trader >= 0 && trader < TRADERS, "no such trader");
        String key = ACCOUNTS + trader;
        TraderAccount account = change.apply(records.get(key)
                .map(bytes -> TraderAccount.FORMAT.decode(bytes.toArray()))
                .orElse(new TraderAccount(trader, 0, 0, 0, 0, 0)));
        put(key, TraderAccount.FORMAT, account);
        return account;
    }

    private <T> List<T> all(String prefix, RecordFormat<T> format) {
        return Stream.iterate(
                        records.next(prefix, ""),
                        Optional::isPresent,
                        row -> records.next(prefix, row.orElseThrow().key()))
                .map(row -> format.decode(row.orElseThrow().value().toArray()))
                .toList();
    }

    private <T> void put(String key, RecordFormat<T> format, T value) {
        records.put(key, Bytes.of(format.encode(value)));
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
