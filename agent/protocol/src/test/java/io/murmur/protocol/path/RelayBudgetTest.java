package io.murmur.protocol.path;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RelayBudgetTest {
    private final RelayBudget budget = new RelayBudget();

    private long granted(long sender, long nowNanos) {
        return IntStream.range(0, 5_000)
                .filter(_ -> budget.tryAcquire(sender, 1, nowNanos))
                .count();
    }

    @Test
    void aFloodLeavesRoomForOthersAndAllTogetherAreBounded() {
        assertEquals(RelayBudget.DATAGRAMS_MAX / 2, granted(1, 0));
        assertEquals(32, granted(2, 0));
        assertEquals(
                RelayBudget.DATAGRAMS_MAX / 2 - 32,
                LongStream.range(3, 100).map(sender -> granted(sender, 0)).sum());
        assertEquals(RelayBudget.DATAGRAMS_MAX / 2, granted(1, RelayBudget.WINDOW_NANOS));
    }
}
