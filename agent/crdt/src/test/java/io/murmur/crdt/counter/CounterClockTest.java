package io.murmur.crdt.counter;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.crdt.MergingValues;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All clocks are ahead, and are corrected while an agent that missed the last changes is down. */
class CounterClockTest {
    private static final int WRITER = 0;
    private static final int STALE = 4;

    private final CountingSwarm counting = new CountingSwarm(5, 1);
    private final Swarm swarm = counting.swarm;

    @BeforeEach
    void addWhileAllClocksAreAhead() {
        swarm.sendTimestamps();
        setClocks(600 * SECOND);
        counting.add(WRITER, 1);
        change(ValueChange.add("set", "x"));
        swarm.run(2 * SECOND);
        swarm.crash(STALE);
        counting.add(WRITER, 10);
        change(new ValueChange.Remove(ValueKind.SET, "set", "x"));
        swarm.run(2 * SECOND);
    }

    @Test
    void theLaterTotalWinsIfItsWriterIsGone() {
        swarm.crash(WRITER);
        setClocks(0);
        reboot(STALE);
        counting.assertValue(11);
    }

    @Test
    void theLaterTotalWinsIfItsWriterFailsAfterwards() {
        setClocks(0);
        reboot(STALE);
        swarm.crash(WRITER);
        swarm.run(CountingSwarm.RETENTION);
        counting.assertValue(11);
    }

    @Test
    void theLaterTotalWinsIfItsWriterRestartsWithTheEarlierOne() {
        swarm.crash(WRITER);
        setClocks(0);
        swarm.reboot(WRITER, swarm.agent(STALE).state(), swarm.agent(STALE).lastVersion(), 1);
        swarm.run(CountingSwarm.RETENTION);
        counting.assertValue(11);
    }

    @Test
    void aRemovedElementStaysRemoved() {
        swarm.crash(WRITER);
        setClocks(0);
        reboot(STALE);
        for (Agent agent : swarm.running()) {
            assertEquals(0, MergingValues.of(agent).parts().count(ValueKind.SET));
        }
    }

    private void change(ValueChange change) {
        swarm.act(WRITER, agent -> MergingValues.of(agent).apply(agent, swarm.nowNanos(), change));
    }

    private void setClocks(long aheadNanos) {
        for (int index = 0; index < swarm.size(); index++) {
            swarm.clock(index, aheadNanos);
        }
        swarm.run(CountingSwarm.RETENTION);
    }

    private void reboot(int index) {
        swarm.reboot(index, true, 1);
        swarm.run(CountingSwarm.RETENTION);
    }
}
