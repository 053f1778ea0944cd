package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.IgnoreReason;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests an agent whose room is smaller than its peers' state. */
class FullAgentTest {
    private static final int WRITTEN = 1_000;
    private static final int FULL = 3;
    private static final long BYTES_MAX = 80_000;
    private static final long ROOM_BYTES = 165_000;

    private final Swarm swarm = swarm();

    private static Swarm swarm() {
        Swarm swarm = new Swarm(Settings.lan(), 31);
        Roster all = Roster.of(IntStream.range(0, 4).mapToObj(Swarm::member).toList());
        for (int i = 0; i < FULL; i++) {
            swarm.add(all, swarm.emptyState(), List.of());
        }
        swarm.add(all, State.empty(new Limits(512, 16_384, WRITTEN, BYTES_MAX)), List.of());
        for (int i = 0; i < WRITTEN; i++) {
            swarm.put(0, "key" + i, new byte[300]);
            swarm.run(SECOND / 1_000);
        }
        swarm.run(5 * SECOND);
        return swarm;
    }

    @Test
    void peersDoNotKeepResendingEntriesToAFullAgent() {
        assertTrue(swarm.agent(FULL).state().bytes() > ROOM_BYTES - 1_000);
        assertEquals(WRITTEN, swarm.agent(1).state().size());
        swarm.history().clear();
        swarm.run(60 * SECOND);
        long rejected = swarm.history().count(Event.EntryIgnored.class, event -> event.reason() == IgnoreReason.FULL);
        long bytes = swarm.history().sendings().stream()
                .mapToLong(sending -> sending.sent().bytes().length())
                .sum();
        assertTrue(rejected < 2 * WRITTEN, rejected + " entries rejected in a minute");
        assertTrue(bytes < 60 * 40_000, bytes + " bytes in a minute");
    }

    @Test
    void aFullAgentStillWritesAndReceivesReplacements() {
        swarm.put(FULL, "key0", "from the full one");
        swarm.put(0, "key1", "from another");
        assertTrue(swarm.until(
                () -> swarm.running().stream()
                        .allMatch(agent -> "from the full one".equals(text(agent, "key0"))
                                && "from another".equals(text(agent, "key1"))),
                SECOND));
    }

    /** The agent misses the rumour, and a repair would bring it hundreds of other entries first. */
    @Test
    void aFullAgentGetsTheEntriesThatGovernTheSwarmWithTheirExpiry() {
        swarm.network().only((from, to) -> from != FULL && to != FULL);
        Entry token = write(0, "murmur/join-token/1", 2_000);
        Entry other = write(0, "murmur/service/web", 2_000);
        IntStream.range(0, 50).forEach(i -> swarm.put(0, "later" + i, "value"));
        swarm.run(SECOND);
        swarm.network().heal();

        assertTrue(swarm.until(() -> swarm.agent(FULL).expiries().expiryMillis(token) > 0, 10 * SECOND));
        swarm.run(SECOND);
        assertEquals(token, swarm.agent(FULL).state().get(token.key()));
        assertNull(swarm.agent(FULL).state().get(other.key()));
    }

    @Test
    void aFullAgentWritesEntriesThatGovernTheSwarmUpToAnEighthOfItsLimits() {
        int written = 0;
        while (swarm.agent(FULL).state().bytes() < 2 * ROOM_BYTES
                && tryWrite(FULL, "murmur/revocation/" + written, 500) instanceof Outcome.Written) {
            written++;
        }

        assertEquals(
                ROOM_BYTES + BYTES_MAX / 8.0, (double) swarm.agent(FULL).state().bytes(), 1_000);
    }

    @Test
    void anAgentAtTheCapacityStillUpdatesItsServicesButAddsNone() {
        write(0, "murmur/service/web", 10);
        swarm.agent(0).capacity(swarm.nowNanos(), new Limits(512, 16_384, WRITTEN / 2, BYTES_MAX));

        write(0, "murmur/service/web", 50);

        assertInstanceOf(Outcome.Rejected.class, tryWrite(0, "murmur/service/db", 10));
    }

    private Entry write(int index, String name, int bytes) {
        return assertInstanceOf(Outcome.Written.class, tryWrite(index, name, bytes))
                .entry();
    }

    private Outcome tryWrite(int index, String name, int bytes) {
        Bytes key = Bytes.of(OwnedKey.of(Hash.of(Swarm.member(index).id(), 0, 0, 0), Swarm.bytes(name)));
        EntryDraft draft = new EntryDraft(
                key, new EntryDraft.Value(Bytes.of(new byte[bytes])), Scope.SWARM, new Lifetime(3_600_000, false));
        Outcome[] outcome = new Outcome[1];
        swarm.act(index, agent -> outcome[0] = agent.write(swarm.nowNanos(), draft));
        return outcome[0];
    }

    @Test
    void aFullAgentIsUnreadyAndKeepsAValueWhoseUpdateDoesNotFit() {
        Entry held = swarm.agent(FULL).state().trie().iterator().next();

        swarm.put(0, held.keyText(), new byte[3_000]);
        swarm.run(SECOND);

        assertEquals(held, swarm.agent(FULL).state().get(held.key()));
        assertFalse(swarm.agent(FULL).sync().isReady());
    }

    @Test
    void aFullAgentExchangesTheDeletionsThatRumoursMissed() {
        swarm.network().only((from, to) -> from != FULL && to != FULL);
        swarm.delete(0, "key1");
        swarm.delete(FULL, "key2");
        swarm.run(SECOND + SECOND / 2);
        swarm.network().heal();

        assertTrue(swarm.until(
                () -> text(swarm.agent(FULL), "key1").isEmpty()
                        && text(swarm.agent(0), "key2").isEmpty(),
                20 * SECOND));
    }

    @Test
    void aFullAgentDeletesKeysThatItLacksUpToAnEighthOfItsLimits() {
        int deleted = 0;
        for (int i = 0; i < WRITTEN; i++) {
            if (text(swarm.agent(FULL), "key" + i).isEmpty()
                    && swarm.delete(FULL, "key" + i) instanceof Outcome.Written) {
                deleted++;
            }
        }
        swarm.run(SECOND);

        assertEquals(
                ROOM_BYTES + BYTES_MAX / 8.0, (double) swarm.agent(FULL).state().bytes(), 1_000);
        assertEquals(deleted, swarm.agent(0).state().tombstones());
    }

    @Test
    void aFullAgentCatchesUpOnceItHasCapacity() {
        for (int i = 100; i < WRITTEN; i++) {
            swarm.delete(0, "key" + i);
            swarm.run(SECOND / 1_000);
        }
        assertTrue(swarm.until(() -> swarm.agrees() && swarm.agent(FULL).sync().isReady(), 120 * SECOND));
    }

    private String text(Agent agent, String key) {
        Entry entry =
                agent.state().get(Scope.SWARM, Swarm.bytes(key), swarm.tools().hasher());
        return entry == null ? "" : new String(entry.value(), StandardCharsets.UTF_8);
    }
}
