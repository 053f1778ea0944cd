package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.IgnoreReason;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests an agent whose capacity is smaller than its peers' state. */
class FullAgentTest {
    private static final int WRITTEN = 1_000;
    private static final int FULL = 3;
    private static final long BYTES_MAX = 150_000;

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
        assertTrue(swarm.agent(FULL).state().bytes() > BYTES_MAX - 1_000);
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

    @Test
    void aFullAgentCatchesUpOnceItHasCapacity() {
        for (int i = 100; i < WRITTEN; i++) {
            swarm.delete(0, "key" + i);
            swarm.run(SECOND / 1_000);
        }
        assertTrue(swarm.until(swarm::agrees, 120 * SECOND));
    }

    private String text(Agent agent, String key) {
        Entry entry =
                agent.state().get(Scope.SWARM, Swarm.bytes(key), swarm.tools().hasher());
        return entry == null ? "" : new String(entry.value(), StandardCharsets.UTF_8);
    }
}
