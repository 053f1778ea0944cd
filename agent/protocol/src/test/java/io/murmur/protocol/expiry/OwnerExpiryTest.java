package io.murmur.protocol.expiry;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import org.junit.jupiter.api.Test;

/** Checks keys that expire with their owner, and keys that outlive the tombstone retention. */
class OwnerExpiryTest {
    private static final Lifetime WITH_OWNER = new Lifetime(0, true);

    private final ExpirySwarm keys = ExpirySwarm.of(8, forgetful(), 21);
    private final Swarm swarm = keys.swarm();

    /** A retention of two minutes, and dead members forgotten after ten, keep the tests short. */
    private static Settings forgetful() {
        return TestSettings.withForget(TestSettings.withRetention(Settings.lan(), 120 * SECOND), 600 * SECOND);
    }

    @Test
    void theKeyIsHiddenWhileItsOwnerIsPartitioned() {
        keys.put(2, "web", "10.0.0.2", WITH_OWNER);
        keys.agree();
        swarm.network().only((from, to) -> from == 2 == (to == 2));
        assertTrue(swarm.until(() -> keys.read(5, "web") == null, 10 * SECOND));
        assertEquals("10.0.0.2", keys.read(2, "web"));
        swarm.run(30 * SECOND); // too short for an erasure
        swarm.network().heal();
        assertTrue(swarm.until(() -> keys.allRead("web", "10.0.0.2"), 30 * SECOND));
        assertTrue(swarm.history().events(Event.EntryRevived.class).count() >= 7);
    }

    @Test
    void theKeyLivesAsLongAsItsOwner() {
        keys.put(2, "web", "10.0.0.2", WITH_OWNER);
        swarm.run(900 * SECOND);
        assertTrue(keys.allRead("web", "10.0.0.2"));
        assertEquals(2, keys.held(0));
        swarm.act(2, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.run(600 * MILLI);
        swarm.crash(2);
        assertTrue(keys.allRead("web", null));
        assertTrue(swarm.until(() -> keys.held(0) == 0 && swarm.agrees(), 300 * SECOND));
    }

    @Test
    void aDeadOwnersKeysAreDeletedOnceItIsForgotten() {
        keys.put(2, "web", "10.0.0.2", WITH_OWNER);
        swarm.run(100 * SECOND);
        swarm.crash(2);
        swarm.run(500 * SECOND);
        assertEquals(1, keys.held(0), "the record hides the value at any agent that returns with it");
        assertTrue(swarm.until(() -> keys.held(0) == 0 && swarm.agrees(), 400 * SECOND));
        assertTrue(swarm.until(() -> swarm.agent(0).state().size() == 0 && swarm.agrees(), 400 * SECOND));
    }

    @Test
    void anOwnerThatDeletesItsKeyLeavesNothing() {
        keys.put(2, "web", "10.0.0.2", WITH_OWNER);
        keys.agree();
        swarm.delete(2, "web");
        keys.agree();
        assertEquals(0, keys.held(6));
        assertEquals(0, swarm.agent(6).expiries().size());
    }

    /** The watermark passes the key's version long before it expires. */
    @Test
    void aTtlMayExceedTheTombstoneRetention() {
        keys.put(2, "lease", "long", new Lifetime(1_000_000, false));
        keys.put(3, "gone", "soon", Lifetime.FOREVER);
        keys.agree();
        swarm.delete(3, "gone");
        swarm.run(999 * SECOND);
        assertTrue(keys.allRead("lease", "long"));
        assertTrue(swarm.agent(0).state().watermark() > 0);
        swarm.run(2 * SECOND);
        assertTrue(keys.allRead("lease", null));
        assertTrue(swarm.until(() -> keys.held(0) == 0 && swarm.agrees(), 60 * SECOND));
    }
}
