package io.murmur.ledger.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LockQueryTest {
    private static final LockQuery.Names ALL = new LockQuery.Names("", false);

    private final SteppedShard shard = new SteppedShard(1 << 20);

    private LockQuery.Result held() {
        return shard.state.locks(new LockQuery.Held(ALL, "", LedgerLimits.PAGE_KEYS_MAX, 0));
    }

    private static LockQuery.Result changed(ShardState state, long after) {
        return state.locks(new LockQuery.Changed(ALL, after));
    }

    private void acquire(String name, long session, int valueBytes) {
        shard.apply(new ShardCommand.Acquire(name, session, 1, Bytes.of(new byte[valueBytes]), true));
    }

    @Test
    void aReaderOfChangesAlwaysKnowsTheHolders() {
        Random random = new Random(1);
        long[] sessions = new long[4];
        Map<String, List<LedgerLock.Holder>> known = new HashMap<>();
        long revision = held().revision();
        for (int step = 0; step < 5_000; step++) {
            int who = random.nextInt(sessions.length);
            String name = "l" + random.nextInt(5);
            switch (random.nextInt(8)) {
                case 0 -> sessions[who] = shard.open(2);
                case 1 -> shard.apply(new ShardCommand.CloseSession(sessions[who]));
                case 2 -> shard.apply(new ShardCommand.Release(name, sessions[who]));
                case 3 -> shard.pass(random.nextInt(500));
                default -> acquire(name, sessions[who], random.nextInt(2));
            }
            LockQuery.Result changes = changed(shard.state, revision);
            revision = changes.revision();
            changes.locks().forEach(lock -> known.put(lock.name(), lock.holders()));
            known.values().removeIf(List::isEmpty);
            assertEquals(
                    held().locks().stream().collect(Collectors.toMap(LedgerLock::name, LedgerLock::holders)), known);
        }
    }

    @Test
    void expiryIsAChangeAndWaitingIsNone() {
        assertTrue(shard.acquires(shard.open(1)));
        long revision = held().revision();
        assertFalse(shard.acquires(shard.open(60)));
        assertEquals(List.of(), changed(shard.state, revision).locks());
        shard.pass(900);
        shard.pass(900);
        assertEquals(
                List.of(new LedgerLock("l", 1, List.of(), 1)),
                changed(shard.state, revision).locks());
        assertEquals(List.of(), held().locks());
    }

    @Test
    void internalLocksAreHidden() {
        acquire("\0revoked 1", shard.open(1), 0);
        assertEquals(List.of(), held().locks());
        assertEquals(List.of(), changed(shard.state, 0).locks());
    }

    @Test
    void largeResultsAreSplitWithoutLoss() {
        long session = shard.open(60);
        for (int i = 0; i < 2_000; i++) {
            acquire("l" + i, session, LedgerLimits.LOCK_VALUE_BYTES_MAX);
        }
        assertTrue(held().more() && held().locks().size() < LedgerLimits.PAGE_KEYS_MAX);
        LockQuery.Result part = changed(shard.state, 0);
        List<LedgerLock> all = new ArrayList<>(part.locks());
        assertTrue(part.more());
        while (part.more()) {
            part = changed(shard.state, part.revision());
            all.addAll(part.locks());
        }
        assertEquals(2_000, all.size());
    }

    @Test
    void forgottenChangesAreReportedNotSkipped() {
        long session = shard.open(60);
        long start = held().revision();
        for (int i = 0; i <= LockHistory.CHANGES_MAX; i++) {
            acquire("l" + i, session, 0);
        }
        assertEquals(
                LedgerException.Reason.COMPACTED,
                assertThrows(LedgerException.class, () -> changed(shard.state, start))
                        .reason());

        long end = held().revision();
        ShardState restarted = new ShardState(List.of(), 1 << 20, shard.state.snapshot());
        assertEquals(new LockQuery.Result(List.of(), false, end), changed(restarted, end));
        assertThrows(LedgerException.class, () -> changed(restarted, end - 1));
    }
}
