package io.murmur.protocol.expiry;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that the value of an ended ephemeral key leaves the state, and that nothing else does. */
class ErasureTest {
    private static final Lifetime EPHEMERAL = new Lifetime(0, true, true);

    /** Half of the default retention, and the clock drift. */
    private static final long ERASED_NANOS = (1_800 + 11) * SECOND;

    private final ExpirySwarm keys = ExpirySwarm.of(4, Settings.lan(), 7);
    private final Swarm swarm = keys.swarm();
    private final Hasher hasher = swarm.tools().hasher();

    private Entry stored(int index, Entry entry) {
        return Objects.requireNonNull(swarm.agent(index).state().get(entry.key()));
    }

    private Entry record(int index, Entry entry) {
        return Objects.requireNonNull(swarm.agent(index).expiries().recordOf(entry));
    }

    private void push(int to, Entry entry) {
        Datagram datagram = Datagram.from(Swarm.member(2).id(), new Message.Push(0, entry));
        swarm.deliver(Swarm.address(2), to, datagram.encoded(), 0);
        swarm.run(MILLI);
    }

    private Entry tombstone(int index, Entry entry) {
        return Objects.requireNonNull(ExpiryRecord.read(record(index, entry))).tombstoneOf(entry, hasher);
    }

    @Test
    void valuesAreGoneHalfARetentionAfterTheirOwner() {
        List<Entry> entries = IntStream.range(0, 10)
                .mapToObj(i -> keys.put(0, "key" + i, "secret", EPHEMERAL))
                .toList();
        swarm.run(901 * SECOND); // a renewal
        swarm.crash(0);
        swarm.crash(3);

        swarm.run(ERASED_NANOS);
        assertTrue(entries.stream().allMatch(entry -> stored(1, entry).isTombstone()));

        swarm.reboot(3, true, 1);
        keys.agree();
        assertTrue(entries.stream().allMatch(entry -> stored(3, entry).isTombstone()));
    }

    @Test
    void anOwnerThatRestartsWithItsDiskBringsAllItsKeysBack() {
        List<Entry> entries = IntStream.range(0, 3 * KeyExpirer.BATCH_MAX)
                .mapToObj(i -> keys.put(0, "key" + i, "value", EPHEMERAL))
                .toList();
        keys.agree();
        swarm.crash(0);
        swarm.run(ERASED_NANOS);

        swarm.reboot(0, true, 1);

        keys.agree();
        assertTrue(IntStream.range(0, entries.size()).allMatch(i -> keys.allRead("key" + i, "value")));
        assertTrue(swarm.agent(1).expiries().endsWithApplication(stored(1, entries.getFirst())));
        swarm.crash(0);
        swarm.run(ERASED_NANOS);
        assertTrue(entries.stream().allMatch(entry -> stored(1, entry).isTombstone()));
    }

    @Test
    void anAgentThatRestartsErasesNoLiveOwnersValue() {
        Entry entry = keys.put(0, "key", "value", EPHEMERAL);
        keys.agree();
        swarm.crash(3);
        swarm.run(ERASED_NANOS);

        swarm.reboot(3, true, 1);
        swarm.run(30 * SECOND);

        assertEquals(entry, stored(3, entry));
    }

    @Test
    void anAgentThatWasCutOffHidesNothingAtTheOthers() {
        Entry entry = keys.put(0, "key", "value", EPHEMERAL);
        keys.agree();
        swarm.network().only((from, to) -> from < 3 == to < 3);
        swarm.run(ERASED_NANOS);
        Entry tombstone = stored(3, entry);
        assertTrue(tombstone.isTombstone());

        push(1, tombstone);
        assertEquals("value", keys.read(1, "key"));
        swarm.run(SECOND);
        assertTrue(stored(1, entry).supersedes(tombstone), "the owner was notified");

        swarm.network().heal();
        assertTrue(swarm.until(() -> keys.allRead("key", "value") && swarm.agrees(), 120 * SECOND));
        assertEquals(
                0,
                swarm.history()
                        .count(
                                Event.EntryApplied.class,
                                applied -> applied.entry().equals(tombstone)));
    }

    @Test
    void aRewriteLosesToTheEarliestLaterWrite() {
        Entry entry = keys.put(0, "key", "value", EPHEMERAL);
        Origin next = new Origin(record(0, entry).version() + 1, Swarm.member(3).id(), Scope.SWARM);
        Entry later = Entry.put(next, entry.keyBytes(), Swarm.bytes("later"), hasher);

        for (int i = 0; i < 5; i++) {
            Entry tombstone = tombstone(0, stored(0, entry));
            push(0, tombstone);
            assertTrue(stored(0, entry).supersedes(tombstone) && later.supersedes(stored(0, entry)));
        }
    }

    @Test
    void flag8GivesOnlyTheKeysTombstoneItsEntrysVersion() {
        Entry entry = Entry.put(new Origin(5, 7, Scope.SWARM), Swarm.bytes("key"), Swarm.bytes("value"), hasher);
        KeyExpiry of07 = read(entry, "0101 0000000000000005 0000000000000000 0000000000090000 00 01aa 01bb");
        KeyExpiry of08 = read(entry, "0109 0000000000000005 0000000000000000 0000000000090000 00 01aa 01bb");

        assertFalse(of07.isErasable());
        assertTrue(of08.isErasable());
        assertEquals(5, of08.tombstoneOf(entry, hasher).version());
        assertEquals(0x90000, of08.tombstoneOfRecord(hasher).version());
    }

    private KeyExpiry read(Entry entry, String hex) {
        byte[] key = ExpiryRecord.key(new Writer(7, 0), entry.key());
        byte[] value = HexFormat.of().parseHex(hex.replace(" ", ""));
        return Objects.requireNonNull(ExpiryRecord.read(Entry.put(new Origin(6, 7, Scope.SWARM), key, value, hasher)));
    }
}
