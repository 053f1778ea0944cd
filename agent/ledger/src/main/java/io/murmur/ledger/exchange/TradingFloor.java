package io.murmur.ledger.exchange;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerStep;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Simulated traders that place random orders and count the accepted ones. An exchange supports one floor at a time. */
public final class TradingFloor {

    /** Chosen so that three shards have five symbols each. */
    public static final List<String> SYMBOLS = List.of(
            "COOT", "CROW", "DOVE", "DUCK", "EMU", "GULL", "HAWK", "IBIS", "JAY", "KITE", "KIWI", "LARK", "LOON", "OWL",
            "RAIL");

    /** One trade in this many sells in one book and buys in another. */
    private static final int SWAP_ODDS = 100;

    private static final int PRICE = 100;
    private static final int SPREAD = 5;
    private static final long PAUSE_NANOS = 100_000_000;
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);

    private record Leg(int book, BookCommand.Order order) {}

    private final Function<List<LedgerStep>, CompletableFuture<LedgerResult>> transact;
    private final SplittableRandom seeds;
    private final long[][] acknowledged = new long[SYMBOLS.size()][OrderBook.TRADERS];
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong orders = new AtomicLong();
    private final AtomicLong swaps = new AtomicLong();
    private boolean opened;

    /** Creates a floor that calls the ledger through a function like {@link Ledger#transact}. */
    public TradingFloor(Function<List<LedgerStep>, CompletableFuture<LedgerResult>> transact, long seed) {
        this.transact = transact;
        this.seeds = new SplittableRandom(seed);
    }

    /**
     * Trades for the given time, and returns when every order's outcome is known. Traders that fall behind catch up.
     */
    public synchronized void trade(int ordersPerSecond, Duration time) {
        if (ordersPerSecond <= 0) {
            throw new IllegalArgumentException("traders place at least one order a second");
        }
        open();
        long began = System.nanoTime();
        AtomicLong turns = new AtomicLong();
        LongSupplier schedule = () -> began + (long) (1e9 * turns.getAndIncrement() / ordersPerSecond);
        CompletableFuture.allOf(IntStream.range(0, OrderBook.TRADERS)
                        .mapToObj(trader -> {
                            SplittableRandom random = seeds.split();
                            return CompletableFuture.runAsync(
                                    () -> work(trader, random, schedule, began + time.toNanos()),
                                    Thread::startVirtualThread);
                        })
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** Returns how many of this floor's orders have been accepted. Thread-safe. */
    public long orders() {
        return orders.get();
    }

    /** Reads all books in one transaction, and checks them. */
    public synchronized ExchangeAudit audit() {
        open();
        return ExchangeAudit.of(statements(), acknowledged, swaps.get());
    }

    /** Resumes from the state that earlier floors left. */
    private void open() {
        if (opened) {
            return;
        }
        List<BookStatement> books = statements();
        for (int book = 0; book < books.size(); book++) {
            for (TraderAccount account : books.get(book).accounts()) {
                acknowledged[book][account.trader()] = account.orders();
                numbers.accumulateAndGet(Math.max(account.last(), account.settled()), Math::max);
            }
        }
        opened = true;
    }

    private void work(int trader, SplittableRandom random, LongSupplier schedule, long endNanos) {
        for (long due = schedule.getAsLong();
                due - endNanos < 0 && System.nanoTime() - endNanos < 0;
                due = schedule.getAsLong()) {
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            List<Leg> legs = randomTrade(trader, random);
            if (place(legs)) {
                legs.forEach(leg -> acknowledged[leg.book][trader]++);
                orders.addAndGet(legs.size());
                swaps.addAndGet(legs.size() - 1L);
            }
        }
    }

    private List<Leg> randomTrade(int trader, SplittableRandom random) {
        long number = numbers.incrementAndGet();
        int book = random.nextInt(SYMBOLS.size());
        int quantity = random.nextInt(1, 11);
        if (random.nextInt(SWAP_ODDS) != 0) {
            int price = PRICE + random.nextInt(-SPREAD, SPREAD + 1);
            return List.of(new Leg(
                    book, new BookCommand.Order(trader, number, random.nextBoolean(), price, quantity, false, 0)));
        }
        int other = (book + random.nextInt(1, SYMBOLS.size())) % SYMBOLS.size();
        long cash = (long) quantity * PRICE;
        return List.of(
                new Leg(book, new BookCommand.Order(trader, number, false, PRICE - SPREAD + 1, quantity, true, -cash)),
                new Leg(other, new BookCommand.Order(trader, number, true, PRICE + SPREAD - 1, quantity, true, cash)));
    }

    /**
     * Returns whether the orders were accepted. If in doubt, queries only the first book: the audit checks the other.
     */
    private boolean place(List<Leg> legs) {
        try {
            return transact.apply(legs.stream()
                            .map(leg -> leg.order.at(SYMBOLS.get(leg.book)))
                            .toList())
                    .join()
                    .committed();
        } catch (CompletionException | LedgerException e) {
            if (LedgerException.of(e).reason() != LedgerException.Reason.OUTCOME_UNKNOWN) {
                LockSupport.parkNanos(PAUSE_NANOS);
                return false;
            }
            BookCommand.Order order = legs.getFirst().order;
            LedgerStep settle =
                    new BookCommand.Settle(order.trader(), order.number()).at(SYMBOLS.get(legs.getFirst().book));
            return TraderAccount.FORMAT
                            .decode(retry(List.of(settle)).last().value().toArray())
                            .last()
                    == order.number();
        }
    }

    private List<BookStatement> statements() {
        return retry(SYMBOLS.stream().map(new BookCommand.Inspect()::at).toList()).values().stream()
                .map(value -> BookStatement.FORMAT.decode(value.value().toArray()))
                .toList();
    }

    /** Retries idempotent steps until they succeed or time out. */
    private LedgerResult retry(List<LedgerStep> steps) {
        long end = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        while (true) {
            try {
                return transact.apply(steps).join();
            } catch (CompletionException | LedgerException e) {
                if (System.nanoTime() - end > 0 || LedgerException.of(e).reason() == LedgerException.Reason.INVALID) {
                    throw LedgerException.of(e);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
