package io.murmur.ledger.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerResult;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.state.Sharding;
import io.murmur.ledger.state.SteppedShard;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExchangeMachineTest {
    private final SteppedShard shard = new SteppedShard(1 << 26, new ExchangeMachine());

    private static LedgerStep order(String symbol, int trader, boolean buys, int price, int quantity, boolean whole) {
        return new BookCommand.Order(trader, 1, buys, price, quantity, whole, 0).at(symbol);
    }

    private BookStatement book(String symbol) {
        return BookStatement.FORMAT.decode(
                shard.run(new BookCommand.Inspect().at(symbol)).last().value().toArray());
    }

    @Test
    void ordersAreFilledByPriceAndThenByTime() {
        shard.run(
                order("A", 1, true, 99, 5, false),
                order("A", 2, true, 101, 5, false),
                order("A", 3, true, 99, 5, false));
        shard.run(order("A", 4, false, 90, 7, false));
        assertEquals(
                List.of(new BookStatement.Resting(1, 99, 3), new BookStatement.Resting(3, 99, 5)),
                book("A").bids());
        assertEquals(5 * 101 + 2 * 99, book("A").accounts().getLast().cash());
    }

    @Test
    void aLegThatCannotBeFilledUndoesTheOther() {
        shard.run(order("A", 1, true, 100, 5, false));
        BookStatement before = book("A");
        LedgerResult result = shard.run(order("A", 2, false, 100, 5, true), order("B", 2, true, 100, 5, true));
        assertEquals("the book cannot fill the whole order", result.reason());
        assertEquals(before, book("A"));
    }

    @Test
    void threeShardsHoldFiveBooksEach() {
        assertEquals(
                Map.of(0, 5L, 1, 5L, 2, 5L),
                TradingFloor.SYMBOLS.stream()
                        .collect(Collectors.groupingBy(symbol -> Sharding.shardOf(symbol, 3), Collectors.counting())));
    }

    @Test
    void theAuditFindsALostOrDuplicatedOrderAndToleratesALostResponse() {
        assertEquals(1, faultsIfTheFirstOrderIsApplied(0, true));
        assertEquals(1, faultsIfTheFirstOrderIsApplied(2, true));
        assertEquals(0, faultsIfTheFirstOrderIsApplied(0, false));
        assertEquals(0, faultsIfTheFirstOrderIsApplied(1, false));
    }

    @Test
    void theAuditFindsHalfATrade() {
        shard.run(new BookCommand.Order(0, 1, true, 100, 1, false, 100).at("A"));
        assertTrue(ExchangeAudit.of(List.of(book("A")), new long[][] {{1}}, 0)
                .faults()
                .getFirst()
                .contains("in part"));
    }

    private int faultsIfTheFirstOrderIsApplied(int times, boolean answered) {
        AtomicBoolean struck = new AtomicBoolean();
        TradingFloor floor = new TradingFloor(
                steps -> {
                    if (steps.size() > 1 || struck.getAndSet(true)) {
                        return CompletableFuture.completedFuture(shard.run(steps.toArray(LedgerStep[]::new)));
                    }
                    IntStream.range(0, times).forEach(_ -> shard.run(steps.getFirst()));
                    return answered
                            ? CompletableFuture.completedFuture(LedgerResult.of(List.of()))
                            : CompletableFuture.failedFuture(
                                    new LedgerException(LedgerException.Reason.OUTCOME_UNKNOWN, "lost"));
                },
                1);
        while (!struck.get()) {
            floor.trade(1000, Duration.ofMillis(30));
        }
        return floor.audit().faults().size();
    }
}
