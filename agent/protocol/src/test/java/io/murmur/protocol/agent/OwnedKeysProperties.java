package io.murmur.protocol.agent;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Seals;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;

/** Checks that a swarm enforces the writers of owned keys. */
class OwnedKeysProperties {
    static final int AGENTS = 6;

    /** Unauthorised agents try both a local write and a forged datagram. */
    @Property(tries = 40)
    void allAgentsConvergeOnTheLastAuthorisedWrite(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = AGENTS - 1) int writers,
            @ForAll @Size(min = 1, max = 12) List<@IntRange(max = AGENTS - 1) Integer> attempts) {
        Swarm swarm = Swarm.of(AGENTS, Settings.lan(), seed);
        swarm.network().loss(0.2).duplication(0.1);
        byte[] key = key(IntStream.range(0, writers).toArray());
        String last = null;
        for (int i = 0; i < attempts.size(); i++) {
            int agent = attempts.get(i);
            String value = "attempt " + i;
            Outcome outcome = put(swarm, agent, key, value);
            if (agent < writers) {
                assertInstanceOf(Outcome.Written.class, outcome);
                last = value;
            } else {
                assertEquals(new Outcome.Rejected(WriteRejection.KEY_OWNER), outcome);
                intrude(swarm, agent, key);
            }
            swarm.run(20 * MILLI);
        }
        swarm.network().heal();
        assertTrue(swarm.until(swarm::agrees, 60 * SECOND));
        for (int i = 0; i < AGENTS; i++) {
            assertEquals(last, value(swarm, i, key));
        }
    }

    /** The entry has a valid seal, and a version that would win for several seconds. */
    private static void intrude(Swarm swarm, int intruder, byte[] key) {
        long id = Swarm.member(intruder).id();
        Origin origin = new Origin(Version.of(swarm.nowNanos() / MILLI + 5_000, 0), id, Scope.SWARM);
        Entry entry = Seals.sealed(Entry.put(origin, key, Swarm.bytes("mine"), new Hasher()));
        Datagram datagram = Datagram.from(id, new Message.Push(0, entry));
        for (int to = 0; to < AGENTS; to++) {
            swarm.deliver(Swarm.address(intruder), to, datagram.encoded(), 0);
        }
    }

    /** An agent whose clock was ahead rewrites its entries, but peers would reject its copy of another agent's key. */
    @Example
    void versionRepairDoesNotRewriteKeysOwnedByOthers() {
        Swarm swarm = Swarm.of(2, Settings.lan(), 5);
        swarm.sendTimestamps();
        int early = swarm.join();
        int owner = swarm.join(early);
        swarm.run(SECOND);
        swarm.clock(early, 3_600 * SECOND);
        swarm.clock(owner, 3_600 * SECOND);
        byte[] key = key(owner);
        assertInstanceOf(Outcome.Written.class, put(swarm, owner, key, "mine"));
        assertInstanceOf(Outcome.Written.class, put(swarm, early, Swarm.bytes("color"), "green"));
        swarm.run(SECOND);
        assertEquals("mine", value(swarm, early, key));
        swarm.crash(owner);
        swarm.crash(early);
        swarm.clock(early, 0);
        swarm.resume(early, 1, 0);
        swarm.run(60 * SECOND);
        assertEquals("green", value(swarm, 0, Swarm.bytes("color")));
        assertTrue(swarm.agrees());
    }

    private static byte[] key(int... writers) {
        List<Writer> all = IntStream.of(writers)
                .mapToObj(index -> new Writer(Swarm.member(index).id(), index))
                .toList();
        return OwnedName.of(all, Swarm.bytes("plan")).key();
    }

    private static Outcome put(Swarm swarm, int index, byte[] key, String value) {
        Outcome[] outcome = new Outcome[1];
        swarm.act(index, agent -> outcome[0] = agent.put(swarm.nowNanos(), key, Swarm.bytes(value), Scope.SWARM));
        return outcome[0];
    }

    private static @Nullable String value(Swarm swarm, int index, byte[] key) {
        Entry entry = swarm.agent(index).state().get(Scope.SWARM, key, new Hasher());
        return entry == null ? null : new String(entry.value(), StandardCharsets.UTF_8);
    }
}
