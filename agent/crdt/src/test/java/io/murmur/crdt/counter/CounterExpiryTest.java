package io.murmur.crdt.counter;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.crdt.MergingValues;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that a counter with a TTL is deleted, and never before its deadline. */
class CounterExpiryTest {
    private final CountingSwarm counting = new CountingSwarm(3, Settings.lan(), 3_600 * SECOND, 1);
    private final Swarm swarm = counting.swarm;

    private static boolean hasNoCounter(Swarm swarm) {
        return swarm.running().stream()
                .allMatch(agent -> MergingValues.of(agent).parts().count(ValueKind.COUNTER) == 0);
    }

    @Test
    void theFormatIsFixed() {
        assertEquals(
                new EntryDraft(
                        Bytes.utf8("\0\3murmur/\1\4jobs\4"),
                        new EntryDraft.Value(Bytes.of(HexFormat.of().parseHex("00000000000003e8"))),
                        Scope.SWARM),
                Deadline.draft("jobs", 1_000));
    }

    @Test
    void oneAgentDeletesTheCountersOfAJobThatHasGone() {
        int job = swarm.joinEphemeral(0);
        swarm.run(SECOND);
        for (int i = 0; i < 100; i++) {
            assertTrue(counting.addWithTtl(job, "task-" + i, 1, 60) instanceof AddOutcome.Added);
            swarm.run(20 * MILLI);
        }
        swarm.run(SECOND);
        swarm.crash(job);

        assertTrue(swarm.until(() -> hasNoCounter(swarm), 130 * SECOND));
        Set<Long> deleters = new HashSet<>();
        swarm.agent(2).state().forEach(Scope.SWARM, entry -> deleters.add(entry.owner()));
        assertEquals(1, deleters.size());
    }

    @Test
    void aLoneAgentDeletesItsCounterAfterARestart() {
        CountingSwarm lone = new CountingSwarm(1, Settings.lan(), 3_600 * SECOND, 1);
        lone.addWithTtl(0, "jobs", 1, 10);
        lone.restart(0, 2, lone.save(0));
        assertTrue(lone.swarm.until(() -> hasNoCounter(lone.swarm), 100 * SECOND));
    }

    @Test
    void additionsExtendTheDeadlineAndNeverShortenIt() {
        for (int i = 0; i < 9; i++) {
            counting.addWithTtl(i % 3, "jobs", 1, 20);
            swarm.run(15 * SECOND);
        }
        counting.addWithTtl(1, "jobs", 1, 300);
        swarm.run(SECOND);
        counting.addWithTtl(1, "jobs", 1, 1);
        swarm.run(295 * SECOND);
        counting.add(2, 1);
        swarm.run(10 * SECOND);

        counting.assertValue(12);
        assertEquals(new AddOutcome.Expired(), counting.add(2, 1));
    }

    @Test
    void theLaterOfTwoConcurrentDeadlinesHolds() {
        swarm.run(SECOND);
        counting.addWithTtl(1, "jobs", 1, 300);
        counting.addWithTtl(2, "jobs", 1, 20);
        counting.addWithTtl(2, "jobs", 1, 21);
        swarm.run(290 * SECOND);
        counting.assertValue(3);
    }

    @Test
    void anExtensionBeyondAPartitionIsNotLost() {
        int away = swarm.agent(0).roster().isFirstLasting(Swarm.member(2).id()) ? 1 : 2;
        counting.addWithTtl(0, "jobs", 1, 60);
        swarm.run(58 * SECOND);
        swarm.network().only((from, to) -> (from == away) == (to == away));
        counting.addWithTtl(away, "jobs", 1, 1_000);
        swarm.run(200 * SECOND);

        swarm.network().heal();
        swarm.run(200 * SECOND);
        counting.assertValue(2);
    }

    @Test
    void aLateAdditionIsRefusedUntilItStartsANewCounter() {
        counting.add(1, 100);
        counting.addWithTtl(2, "jobs", 100, 5);
        swarm.run(7 * SECOND);

        AddOutcome outcome = counting.add(1, 1);
        for (int i = 0; i < 6_000 && outcome instanceof AddOutcome.Expired; i++) {
            swarm.run(10 * MILLI);
            outcome = counting.add(1, 1);
        }

        assertEquals(new AddOutcome.Added(new Total(1, BigInteger.ONE)), outcome);
        swarm.run(200 * SECOND);
        counting.assertValue(1);
    }
}
