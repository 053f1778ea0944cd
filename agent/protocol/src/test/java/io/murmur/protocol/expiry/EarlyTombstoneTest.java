package io.murmur.protocol.expiry;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a member cannot delete a key with the pre-signed tombstones in its expiry record. */
class EarlyTombstoneTest {
    private final ExpirySwarm keys = ExpirySwarm.of(4, TestSettings.withRetention(Settings.lan(), 120 * SECOND), 3);
    private final Swarm swarm = keys.swarm();

    /** Writes a key, and returns the tombstones of the key and of its record as another member can build them. */
    private List<Entry> tombstones(Lifetime lifetime) {
        Entry entry = keys.put(0, "key", "value", lifetime);
        keys.agree();
        List<Entry> all = new ArrayList<>();
        swarm.agent(3).state().trie().forEach(all::add);
        KeyExpiry expiry = all.stream()
                .map(ExpiryRecord::read)
                .filter(Objects::nonNull)
                .findAny()
                .orElseThrow();
        Hasher hasher = swarm.tools().hasher();
        return List.of(expiry.tombstoneOf(entry, hasher), expiry.tombstoneOfRecord(hasher));
    }

    private void push(Entry tombstone) {
        Bytes datagram = Datagram.from(Swarm.member(3).id(), new Message.Push(0, tombstone))
                .encoded();
        IntStream.range(0, 3).forEach(to -> swarm.deliver(Swarm.address(3), to, datagram, 0));
        swarm.run(SECOND);
    }

    /** The tombstones reuse the versions for the shorter TTL, and have that of the expiry for the longer one. */
    @ParameterizedTest
    @ValueSource(ints = {30, 90})
    void aKeyLastsForItsTtl(int seconds) {
        List<Entry> tombstones = tombstones(ExpirySwarm.seconds(seconds));
        swarm.run((seconds - 8) * SECOND);
        tombstones.reversed().forEach(this::push);

        assertTrue(keys.allRead("key", "value"));
        assertEquals(2, keys.held(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aLiveOwnerRestoresItsKeyAndItsRecord(int which) {
        Entry tombstone = tombstones(new Lifetime(0, true, true)).get(which);
        swarm.run(52 * SECOND); // just before the second renewal, agents accept the version
        push(tombstone);
        keys.agree();

        assertTrue(keys.allRead("key", "value"));
        assertEquals(2, keys.held(1));
        assertEquals(
                1,
                swarm.agent(0).expiries().ofApplications(Swarm.member(0).id()).size(),
                "its mark is kept");
    }
}
