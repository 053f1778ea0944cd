package io.murmur.ledger.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardStateTest {
    private final SteppedShard shard = new SteppedShard(1000);

    private static LedgerStep put(String key, int bytes) {
        return new LedgerStep.Put(key, Bytes.of(new byte[bytes]));
    }

    @Test
    void aSessionSurvivesAPauseAndALeaderChangeUntilItExpires() {
        shard.open(2);
        shard.pass(60_000);
        shard.term++;
        shard.pass(60_000);
        shard.pass(1000);
        assertEquals(1, shard.state.sessions().size());
        shard.pass(1);
        assertEquals(List.of(), shard.state.sessions());
    }

    @Test
    void theClockNeedsAnEntryOnlyToExpireASessionOrToLoseNoTime() {
        assertFalse(shard.state.needsTick(1, 5000));
        shard.open(1);
        assertFalse(shard.state.needsTick(1, 500));
        assertTrue(shard.state.needsTick(1, 750));
        assertTrue(shard.state.needsTick(2, 0));
        shard.pass(900);
        assertFalse(shard.state.needsTick(1, 1000));
        assertTrue(shard.state.needsTick(1, 1001));
    }

    @Test
    void waitersAreServedInOrderUnlessTheyStopRetrying() {
        long holder = shard.open(60);
        long early = shard.open(60);
        long late = shard.open(60);
        assertTrue(shard.acquires(holder));
        assertFalse(shard.acquires(early));
        shard.apply(new ShardCommand.Release("l", holder));
        for (long waited = 0; waited <= LockTable.WAITER_TIMEOUT_MILLIS; waited += 1000) {
            assertFalse(shard.acquires(late));
            shard.pass(1000);
        }
        assertTrue(shard.acquires(late));
    }

    @Test
    void aFullShardRejectsGrowthAndCountsPreparedWrites() {
        shard.run(put("a", 300));
        shard.apply(new ShardCommand.Prepare(1, List.of(0, 1), List.of(put("b", 300))));
        ShardAnswer answer = shard.apply(new ShardCommand.Run(List.of(put("c", 300))));
        assertEquals(
                LedgerException.Reason.FULL,
                assertInstanceOf(ShardAnswer.Failed.class, answer).reason());
        assertTrue(shard.run(new LedgerStep.Delete("a"), put("c", 300)).committed());
    }

    @Test
    void aListWaitsOnlyForTransactionsThatCameBeforeIt() {
        shard.pass(0);
        shard.pass(10);
        shard.apply(new ShardCommand.Prepare(1, List.of(0, 1), List.of(put("a", 1))));
        assertInstanceOf(ShardAnswer.Again.class, shard.apply(new ShardCommand.Scan("", "", 9, 10)));
        assertInstanceOf(ShardAnswer.Scanned.class, shard.apply(new ShardCommand.Scan("", "", 9, 9)));
    }

    @Test
    void aReaderThatIsTooFarBehindFailsAndATreeIsRebuilt() {
        SteppedShard large = new SteppedShard(1 << 20);
        KeyTree tree = new KeyTree("l", 0, 1);
        large.run(put("gone", 1));
        tree.advance(large.state.deltaSince(0));
        large.run(new LedgerStep.Delete("gone"));
        IntStream.range(0, 70).forEach(_ -> large.run(put("a", LedgerLimits.VALUE_BYTES_MAX)));
        assertEquals(
                LedgerException.Reason.COMPACTED,
                assertThrows(LedgerException.class, () -> large.state.changes("", 1))
                        .reason());
        tree.advance(large.state.deltaSince(tree.position()));
        assertFalse(tree.prove("gone").value().exists());
    }

    @Test
    void aReplicaWithoutAMachineStopsRatherThanDiverges() {
        assertThrows(IllegalStateException.class, () -> shard.run(new LedgerStep.Call("absent", "p", Bytes.NONE)));
    }
}
