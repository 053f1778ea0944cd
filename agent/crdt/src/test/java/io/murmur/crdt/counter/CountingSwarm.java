package io.murmur.crdt.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.crdt.MergingExtension;
import io.murmur.crdt.MergingValues;
import io.murmur.crdt.ValueChange;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A flat swarm in virtual time whose agents add to counters. Tombstones are retained for 40 s. */
final class CountingSwarm {
    static final long RETENTION = 40 * Swarm.SECOND;

    final Swarm swarm;

    CountingSwarm(int agents, long seed) {
        this(agents, Settings.lan(), seed);
    }

    CountingSwarm(int agents, Settings settings, long seed) {
        this(agents, settings, RETENTION, seed);
    }

    CountingSwarm(int agents, Settings settings, long retentionNanos, long seed) {
        swarm = new Swarm(TestSettings.withRetention(settings, retentionNanos), seed).extending(Counting::new);
        Roster all =
                Roster.of(IntStream.range(0, agents).mapToObj(Swarm::member).toList());
        for (int i = 0; i < agents; i++) {
            swarm.add(all, swarm.emptyState(), List.of());
        }
    }

    AddOutcome add(int index, long amount) {
        return add(index, "jobs", amount, null);
    }

    AddOutcome add(int index, String name, long amount, @Nullable String id) {
        AddOutcome[] outcome = new AddOutcome[1];
        swarm.act(index, agent -> outcome[0] = MergingValues.of(agent).add(agent, swarm.nowNanos(), name, amount, id));
        return outcome[0];
    }

    AddOutcome retry(int index, String id, long firstNanos) {
        AddOutcome[] outcome = new AddOutcome[1];
        swarm.act(
                index,
                agent -> outcome[0] = MergingValues.of(agent)
                        .add(agent, swarm.nowNanos(), "jobs", new Addition(1, id, firstNanos, 0)));
        return outcome[0];
    }

    AddOutcome addWithTtl(int index, String name, long amount, long ttlSeconds) {
        Addition addition = new Addition(amount, null, Long.MAX_VALUE, ttlSeconds * 1_000);
        AddOutcome[] outcome = new AddOutcome[1];
        swarm.act(index, agent -> outcome[0] = MergingValues.of(agent).add(agent, swarm.nowNanos(), name, addition));
        return outcome[0];
    }

    void delete(int index, String name) {
        swarm.act(
                index,
                agent -> MergingValues.of(agent).apply(agent, swarm.nowNanos(), new ValueChange.DeleteCounter(name)));
    }

    /** Returns the state that a host saves. */
    State save(int index) {
        swarm.act(index, agent -> MergingValues.of(agent).flush(agent, swarm.nowNanos()));
        return swarm.agent(index).state();
    }

    void restart(int index, long incarnation, State saved, int... seeds) {
        swarm.crash(index);
        swarm.restart(index, incarnation, saved, seeds);
    }

    static Counter jobs(Agent agent) {
        return Counter.read(MergingValues.of(agent).parts(), "jobs");
    }

    /** Returns the distinct values of the counter at the running agents. */
    List<BigInteger> values() {
        return swarm.running().stream()
                .map(agent -> jobs(agent).total().sum())
                .distinct()
                .toList();
    }

    void assertValue(long expected) {
        assertEquals(List.of(BigInteger.valueOf(expected)), values());
    }

    /** Runs until all shares are folded and their tombstones collected. */
    void assertFoldedTo(long expected) {
        swarm.run(6 * RETENTION);
        assertValue(expected);
        swarm.running().forEach(agent -> assertEquals(1, agent.state().size()));
    }

    /** The extension of an agent that has only values that merge. */
    private static final class Counting extends MergingExtension {
        Counting(AgentContext local) {
            super(local);
        }

        @Override
        public void start() {
            local.state().forEach(Scope.SWARM, this::onPossiblePart);
        }

        @Override
        public void onEntryApplied(Entry entry) {
            onPossiblePart(entry);
        }

        @Override
        public void fire(long token) {
            merging().fire(token);
        }
    }
}
