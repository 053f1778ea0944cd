package io.murmur.protocol.expiry;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import io.murmur.protocol.wire.Message;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that an expiry removes its own version and the earlier ones, but no later write. */
class LaterWriteTest {
    private static final long TTL_MILLIS = 3_600_000;

    /** The horizon is the default, so no tombstone is collected. */
    private final ExpirySwarm keys = ExpirySwarm.of(4, TestSettings.withForget(Settings.lan(), 60 * SECOND), 5);

    private final Swarm swarm = keys.swarm();

    enum Expiring {
        TTL,
        WITH_OWNER,
        /** The tombstones of a long TTL have the version of the expiry. */
        TTL_OF_RELEASE_0_6
    }

    private static void write(ExpirySwarm keys, Expiring kind, String key) {
        switch (kind) {
            case TTL -> keys.put(0, key, "provisional", new Lifetime(TTL_MILLIS, false));
            case WITH_OWNER -> keys.put(0, key, "provisional", new Lifetime(0, true));
            case TTL_OF_RELEASE_0_6 -> writeLate(keys.swarm(), keys.put(0, key, "provisional", Lifetime.FOREVER));
        }
    }

    private static void writeLate(Swarm swarm, Entry entry) {
        Hasher hasher = swarm.tools().hasher();
        long expiry = Version.millis(entry.version()) + TTL_MILLIS;
        Origin deletion = new Origin(Version.of(expiry, 0), entry.owner(), Scope.SWARM);
        byte[] key = ExpiryRecord.key(new Writer(entry.owner(), 0), entry.key());
        var signer = Seals.of(entry.owner());
        Entry record = ExpiryRecord.write(
                new Origin(entry.version() + 1, entry.owner(), Scope.SWARM),
                key,
                new ExpiryRecord.Fields(entry.version(), 0, expiry, deletion.version()),
                signer.seal(Entry.tombstone(deletion, entry.keyBytes(), hasher).contentHash()),
                signer.seal(Entry.tombstone(deletion, key, hasher).contentHash()),
                hasher);
        Message push = new Message.Push(1, signer.sealed(Objects.requireNonNull(record)));
        swarm.deliver(Swarm.address(0), 1, Datagram.from(entry.owner(), push).encoded(), 0);
    }

    @ParameterizedTest
    @EnumSource(Expiring.class)
    void aLongPartitionLosesNoLaterWrite(Expiring kind) {
        write(keys, kind, "order");
        write(keys, kind, "licence");
        swarm.run(5 * SECOND);
        swarm.network().only((from, to) -> from < 2 == to < 2);
        swarm.put(1, "order", "final");
        keys.put(0, "licence", "final", new Lifetime(100 * TTL_MILLIS, false));
        swarm.run(2 * TTL_MILLIS * Swarm.MILLI);
        assertNull(keys.read(3, "order"));

        swarm.network().heal();
        swarm.reboot(3, true, 0, 2);

        assertTrue(swarm.until(swarm::agrees, 120 * SECOND));
        assertTrue(keys.allRead("order", "final") && keys.allRead("licence", "final"));
        assertTrue(swarm.agent(2).expiries().size() > 0, "the renewal keeps its TTL");
    }

    @ParameterizedTest
    @EnumSource(Expiring.class)
    void anEarlierVersionDoesNotReturnAfterTheExpiry(Expiring kind) {
        swarm.put(1, "order", "earlier");
        keys.agree();
        swarm.crash(3);
        write(keys, kind, "order");
        swarm.run(5 * SECOND);
        swarm.crash(0);
        swarm.run(2 * TTL_MILLIS * Swarm.MILLI);

        swarm.reboot(3, true, 1);

        keys.agree();
        assertTrue(keys.allRead("order", null));
    }

    @Test
    void whatHasExpiredIsCollectedAlthoughTheWatermarkHasPassedIt() {
        ExpirySwarm brief = ExpirySwarm.of(
                3, TestSettings.withForget(TestSettings.withRetention(Settings.lan(), 120 * SECOND), 60 * SECOND), 6);
        for (Expiring kind : Expiring.values()) {
            write(brief, kind, kind.name());
        }
        brief.swarm().delete(1, "scratch");
        brief.swarm().run(600 * SECOND);
        assertEquals(6, brief.swarm().agent(1).state().size());
        brief.swarm().crash(0);

        brief.swarm().run(TTL_MILLIS * Swarm.MILLI);

        assertTrue(brief.swarm().agrees());
        assertEquals(0, brief.swarm().agent(1).state().size());
        assertEquals(0, brief.swarm().agent(1).expiries().size());
    }
}
