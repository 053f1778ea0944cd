package io.murmur.hierarchical.agent;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.crdt.ChangeOutcome;
import io.murmur.crdt.MergingValues;
import io.murmur.crdt.Siblings;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.part.PartKey;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.hierarchical.testing.MixedSwarm;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A small swarm in virtual time, flat or in a tree, with a short tombstone retention. */
final class MergingSwarm {
    static final long RETENTION_NANOS = 60 * SECOND;

    final MixedSwarm mixed;
    final Swarm swarm;
    private final MixedSwarm.Kind kind;

    MergingSwarm(MixedSwarm.Kind kind, int size, long seed) {
        this.kind = kind;
        mixed = new MixedSwarm(TestSettings.withRetention(Settings.lan(), RETENTION_NANOS), 4, seed);
        swarm = mixed.swarm;
        mixed.join(kind);
        for (int i = 1; i < size; i++) {
            mixed.join(kind, 0);
        }
        mixed.await("one swarm", 120, () -> kind == MixedSwarm.Kind.FLAT || mixed.isOneTree());
    }

    static MergingSwarm flat(int size) {
        return new MergingSwarm(MixedSwarm.Kind.FLAT, size, 1);
    }

    static ValueChange put(String map, String field, String value) {
        return new ValueChange.Put(ValueKind.MAP, map, field, Bytes.of(Swarm.bytes(value)));
    }

    ChangeOutcome apply(int index, ValueChange change) {
        ChangeOutcome[] outcome = new ChangeOutcome[1];
        swarm.act(index, agent -> outcome[0] = MergingValues.of(agent).apply(agent, swarm.nowNanos(), change));
        return outcome[0];
    }

    /** Applies a change that must succeed, and returns its first entry. */
    Entry write(int index, ValueChange change) {
        return assertInstanceOf(ChangeOutcome.Written.class, apply(index, change))
                .entries()
                .getFirst();
    }

    Parts parts(int index) {
        return MergingValues.of(swarm.agent(index)).parts();
    }

    /** Returns the values of a field at an agent, the winner first. */
    List<String> values(int index, String map, String field) {
        return Siblings.of(parts(index), ValueKind.MAP, map, field).current().stream()
                .map(part -> new String(part.value().toArray(), StandardCharsets.UTF_8))
                .toList();
    }

    /** Crashes an agent, and starts it again with its data. */
    void restart(int index) {
        swarm.crash(index);
        mixed.resume(
                index,
                kind,
                IntStream.range(0, swarm.size()).filter(other -> other != index).toArray());
    }

    void isolate(int index) {
        swarm.network().only((from, to) -> (from == index) == (to == index));
    }

    /** Heals the network, and waits until all agents have the same swarm-scoped entries. */
    void converge() {
        swarm.network().heal();
        mixed.await(
                "equal swarm roots",
                300,
                () -> swarm.running().stream()
                                .map(agent -> agent.state()
                                        .root(Scope.SWARM, swarm.tools().hasher()))
                                .distinct()
                                .count()
                        == 1);
    }

    /** Returns the entries with the key of a part at an agent, tombstones included. */
    List<Entry> entries(int index) {
        List<Entry> entries = new ArrayList<>();
        swarm.agent(index).state().forEach(Scope.SWARM, entries::add);
        return entries.stream().filter(PartKey::isPart).toList();
    }
}
