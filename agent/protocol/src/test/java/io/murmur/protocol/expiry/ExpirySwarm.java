package io.murmur.protocol.expiry;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A swarm with expiring keys, as its readers see it. */
record ExpirySwarm(Swarm swarm) {
    static ExpirySwarm of(int size, Settings settings, long seed) {
        return new ExpirySwarm(Swarm.of(size, settings, seed));
    }

    static Lifetime seconds(long seconds) {
        return new Lifetime(seconds * 1_000, false);
    }

    Entry put(int writer, String key, String value, Lifetime lifetime) {
        EntryDraft draft = new EntryDraft(
                Bytes.of(Swarm.bytes(key)), new EntryDraft.Value(Bytes.of(Swarm.bytes(value))), Scope.SWARM, lifetime);
        Outcome[] outcome = new Outcome[1];
        swarm.act(writer, agent -> outcome[0] = agent.write(swarm.nowNanos(), draft));
        return assertInstanceOf(Outcome.Written.class, outcome[0]).entry();
    }

    /** Returns the value that readers of an agent see, or null. */
    @Nullable
    String read(int index, String key) {
        return read(swarm.agent(index), key);
    }

    private @Nullable String read(Agent agent, String key) {
        Entry entry =
                agent.state().get(Scope.SWARM, Swarm.bytes(key), swarm.tools().hasher());
        return entry == null || entry.isTombstone() || agent.expiries().isExpired(entry)
                ? null
                : new String(entry.value(), StandardCharsets.UTF_8);
    }

    boolean allRead(String key, @Nullable String value) {
        return swarm.running().stream().allMatch(agent -> Objects.equals(value, read(agent, key)));
    }

    void agree() {
        assertTrue(swarm.until(swarm::agrees, 20 * SECOND));
    }

    /** Returns the number of entries that an agent stores, excluding tombstones. */
    int held(int index) {
        return swarm.agent(index).state().size() - swarm.agent(index).state().tombstones();
    }
}
