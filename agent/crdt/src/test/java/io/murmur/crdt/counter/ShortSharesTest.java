package io.murmur.crdt.counter;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.testing.Swarm;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that the shares of ephemeral members are folded within minutes, and that the counter stays exact. */
class ShortSharesTest {
    private final CountingSwarm counting = new CountingSwarm(3, Settings.lan(), 3_600 * SECOND, 1);
    private final Swarm swarm = counting.swarm;

    private int addAtJob(long amount) {
        int job = swarm.joinEphemeral(0);
        swarm.run(SECOND);
        counting.add(job, amount);
        swarm.run(SECOND);
        return job;
    }

    private int liveEntries(int index) {
        return swarm.agent(index).state().size() - swarm.agent(index).state().tombstones();
    }

    private boolean hasSubtotal(int index) {
        return CountingSwarm.jobs(swarm.agent(index)).closedMillis() > 0;
    }

    @Test
    void theFormatsAreFixed() {
        Share share = Share.closingAt(3_540_000, 3_600_000, 7).plus(5, null);
        HexFormat hex = HexFormat.of();
        assertEquals(
                "01" + "000000000036ee80" + "0000000000000007" + "5407e9e30100003c",
                hex.formatHex(share.element().toArray()));
        assertEquals(0x5407e9e30200003cL, share.folded().tag());
        assertEquals(3_540_000, share.folded().closeMillis());
    }

    @Test
    void theSharesOfKilledJobsBecomeOneAndNoReaderSeesAWrongValue() {
        counting.add(1, 1_000);
        for (int added = 1; added <= 50; added++) {
            swarm.crash(addAtJob(1));
            counting.assertValue(1_000 + added);
        }
        assertFalse(swarm.until(() -> !counting.values().equals(List.of(BigInteger.valueOf(1_050))), 100 * SECOND));
        assertEquals(2, liveEntries(2));
    }

    @Test
    void aSingleServerAdmitsAndFoldsBetweenJobs() {
        CountingSwarm single = new CountingSwarm(1, Settings.lan(), 3_600 * SECOND, 1);
        for (int i = 0; i < 4; i++) {
            int job = single.swarm.joinEphemeral(0);
            assertTrue(single.swarm.until(
                    () -> single.swarm.agent(job).sync().isReady()
                            && single.swarm.agent(job).roster().live() == 2,
                    500 * MILLI));
            single.swarm.run(200 * MILLI);
            assertTrue(single.swarm.agent(job).sync().isCurrent());
            single.add(job, 1);
            single.swarm.run(SECOND);
            single.swarm.crash(job);
            single.swarm.run(100 * SECOND);
        }
        single.assertValue(4);
        assertEquals(1, CountingSwarm.jobs(single.swarm.agent(0)).parts().size());
    }

    @Test
    void aJobThatKeepsAddingOpensFewShares() {
        int job = addAtJob(1);
        for (int i = 1; i < 300; i++) {
            counting.add(job, 1);
            swarm.run(2 * SECOND);
        }
        counting.assertValue(300);
        assertTrue(swarm.agent(0).state().size() < 40, swarm.agent(0).state().size() + " entries");
    }

    @Test
    void aShareThatOnlyACutOffLastingMemberHasIsNotPassed() {
        swarm.run(50 * SECOND);
        int job = swarm.joinEphemeral(0);
        swarm.run(SECOND);
        int holder = swarm.agent(0).roster().isFirstLasting(Swarm.member(2).id()) ? 1 : 2;
        swarm.network().only((from, to) -> (from == holder || from == job) == (to == holder || to == job));
        counting.add(job, 5);
        swarm.run(SECOND);
        swarm.crash(job);
        swarm.crash(addAtJob(7));
        swarm.run(200 * SECOND);
        swarm.network().heal();
        swarm.run(150 * SECOND);
        counting.assertValue(12);
    }

    @Test
    void aJobThatKnowsItIsCutOffLosesNoAddition() {
        int job = addAtJob(1);
        swarm.network().only((from, to) -> from != job && to != job);
        swarm.run(20 * SECOND);
        counting.add(job, 10);
        swarm.run(20 * SECOND);
        swarm.crash(addAtJob(100));
        swarm.run(150 * SECOND);
        swarm.network().heal();
        swarm.run(30 * SECOND);
        counting.assertValue(111);
        assertEquals(Obstacle.NONE, leave(job));
    }

    @Test
    void aRetryAfterAnOutageSucceedsOnlyIfTheAdditionCounts() {
        long counted = 0;
        for (int seconds : new int[] {1, 15, 30, 45, 60, 75, 150}) {
            int job = addAtJob(0);
            swarm.network().only((from, to) -> from != job && to != job);
            counting.add(job, "jobs", 1, "task");
            swarm.crash(addAtJob(0));
            swarm.run(seconds * SECOND);
            swarm.network().heal();
            swarm.run(2 * SECOND);
            AddOutcome retry = counting.add(job, "jobs", 1, "task");
            swarm.run(100 * SECOND);
            swarm.crash(job);

            long before = counted;
            counted = CountingSwarm.jobs(swarm.agent(0)).total().sum().longValue();
            if (seconds <= 15 || !(retry instanceof AddOutcome.Unknown)) {
                assertEquals(before + 1, counted, seconds + " s");
                assertTrue(retry instanceof AddOutcome.Repeated, seconds + " s");
            }
        }
    }

    private Obstacle leave(int job) {
        swarm.act(job, agent -> agent.leave(swarm.nowNanos(), 10 * SECOND));
        swarm.run(11 * SECOND);
        return swarm.history().events(HandedOver.class).toList().getLast().obstacle();
    }

    @Test
    void aDeletionWinsOverAConcurrentSubtotal() {
        swarm.crash(addAtJob(5));
        swarm.network().latency(50 * MILLI, 60 * MILLI);
        assertTrue(swarm.until(() -> IntStream.range(0, 3).anyMatch(this::hasSubtotal), 120 * SECOND));
        counting.delete(hasSubtotal(0) ? 1 : 0, "jobs");
        swarm.run(2 * SECOND);
        counting.assertValue(0);
    }

    @Test
    void aBaseIncludesTheSubtotalOnce() {
        CountingSwarm brief = new CountingSwarm(3, Settings.lan(), 120 * SECOND, 1);
        int job = brief.swarm.joinEphemeral(0);
        brief.swarm.run(SECOND);
        brief.add(job, 5);
        brief.swarm.run(SECOND);
        brief.swarm.crash(job);
        assertTrue(
                brief.swarm.until(() -> CountingSwarm.jobs(brief.swarm.agent(0)).closedMillis() > 0, 100 * SECOND));
        brief.swarm.run(400 * SECOND);
        brief.assertValue(5);
        assertEquals(List.of(), CountingSwarm.jobs(brief.swarm.agent(0)).shares());
    }
}
