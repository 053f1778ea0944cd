package io.murmur.ledger.exchange;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares a consistent read of all books with the orders that were acknowledged to the traders.
 *
 * @param swaps the number of trades across two books that the traders saw commit
 * @param faults empty if the books balance and no order is lost or duplicated
 */
public record ExchangeAudit(long orders, long fills, long swaps, List<String> faults) {

    /** Audits books, given how many orders were acknowledged for each book and trader. */
    static ExchangeAudit of(List<BookStatement> books, long[][] acknowledged, long swaps) {
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < books.size(); i++) {
            String symbol = TradingFloor.SYMBOLS.get(i);
            check(books.get(i), acknowledged[i], fault -> faults.add(symbol + ": " + fault));
        }
        long cash = books.stream()
                .flatMap(book -> book.accounts().stream())
                .mapToLong(TraderAccount::cash)
                .sum();
        if (cash != 0) {
            faults.add("the cash of all books adds up to " + cash + ": a trade across books was applied in part");
        }
        long orders = books.stream().mapToLong(book -> book.turnover().orders()).sum();
        return new ExchangeAudit(
                orders,
                books.stream().mapToLong(book -> book.turnover().fills()).sum(),
                swaps,
                faults);
    }

    private static void check(BookStatement book, long[] acknowledged, Consumer<String> faults) {
        if (book.accounts().stream().mapToLong(TraderAccount::shares).sum() != 0) {
            faults.accept("the shares bought are not those sold");
        }
        BookStatement.Turnover turnover = book.turnover();
        long resting = Stream.concat(book.bids().stream(), book.asks().stream())
                .mapToLong(BookStatement.Resting::quantity)
                .sum();
        if (turnover.ordered() != 2 * turnover.traded() + turnover.cancelled() + resting) {
            faults.accept("the shares ordered are not those traded, cancelled and resting");
        }
        if (!book.bids().isEmpty()
                && !book.asks().isEmpty()
                && book.bids().getFirst().price() >= book.asks().getFirst().price()) {
            faults.accept("a bid and an ask should have been matched");
        }
        long[] taken = new long[acknowledged.length];
        book.accounts().forEach(account -> taken[account.trader()] = account.orders());
        int trader = Arrays.mismatch(taken, acknowledged);
        if (trader >= 0) {
            faults.accept("trader " + trader + " placed " + acknowledged[trader] + " orders, and the book took "
                    + taken[trader]);
        }
    }
}
