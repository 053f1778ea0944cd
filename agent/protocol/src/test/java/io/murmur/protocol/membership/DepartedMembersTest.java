package io.murmur.protocol.membership;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Rig;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that later joiners inherit the dead members, and forget them at the same time as everyone else. */
class DepartedMembersTest {
    private static final long FORGET_SECONDS = 120;

    private static Settings forgetful() {
        return TestSettings.withForget(Settings.lan(), FORGET_SECONDS * SECOND);
    }

    private static Message.Update died(int index, long millis) {
        return new Message.Update(Swarm.member(index).with(0, Status.DEAD), millis);
    }

    @Test
    void aNewMemberInheritsTheDead() {
        Swarm swarm = Swarm.of(6, Settings.lan(), 81);
        swarm.crash(3);
        swarm.crash(4);
        swarm.run(30 * SECOND);
        swarm.join(0);
        swarm.run(SECOND);
        assertEquals(Status.DEAD, status(swarm, 6, 3));
        assertEquals(Status.DEAD, status(swarm, 6, 4));
    }

    /** The join response carries only a few of the forty dead members. Pings carry the rest. */
    @Test
    void aNewMemberInheritsMoreDeadThanOneResponseCarries() {
        Swarm swarm = Swarm.of(50, Settings.lan(), 82);
        for (int i = 10; i < 50; i++) {
            swarm.crash(i);
        }
        swarm.run(180 * SECOND);
        assertEquals(40, swarm.agent(0).roster().dead());
        swarm.join(0);
        assertTrue(swarm.until(() -> swarm.agent(50).roster().dead() == 40, 20 * SECOND));
    }

    @Test
    void aRestartedMemberInheritsTheDead() {
        Swarm swarm = Swarm.of(4, Settings.lan(), 83);
        swarm.crash(3);
        swarm.run(30 * SECOND);
        swarm.restart(1, 1, 0);
        assertTrue(swarm.until(() -> status(swarm, 1, 3) == Status.DEAD, SECOND));
    }

    /** Peers may no longer know the dead members, because they may all have restarted. */
    @Test
    void restoresOnlyRecentDeathsFromAPreviousRun() {
        Rig rig = new Rig(5, forgetful());
        long now = rig.nowNanos() / MILLI;
        Departure recent = new Departure(Swarm.member(11).with(0, Status.DEAD), now - 1_000);
        Departure longAgo = new Departure(Swarm.member(12).with(0, Status.DEAD), now - FORGET_SECONDS * 1_000);
        rig.agent().restoreDead(rig.nowNanos(), List.of(recent, longAgo));
        assertEquals(List.of(recent), rig.agent().dead());
    }

    /** Each agent joins through its predecessor, until none is left that saw the failure. */
    @Test
    void theDeadAreForgottenInTimeHoweverOftenTheyAreInherited() {
        Swarm swarm = Swarm.of(3, forgetful(), 84);
        swarm.crash(2);
        assertTrue(swarm.until(() -> status(swarm, 0, 2) == Status.DEAD, 20 * SECOND));
        swarm.act(1, agent -> agent.leave(swarm.nowNanos(), 0));
        int last = 0;
        for (int i = 0; i < 5; i++) {
            int next = swarm.join(last);
            swarm.run(15 * SECOND);
            int gone = last;
            swarm.act(gone, agent -> agent.leave(swarm.nowNanos(), 0));
            last = next;
            swarm.run(5 * SECOND);
            assertEquals(Status.DEAD, status(swarm, last, 2), "at newcomer " + i);
        }
        swarm.join(last);
        swarm.run(FORGET_SECONDS / 4 * SECOND);
        for (int agent = last; agent < swarm.size(); agent++) {
            assertNull(status(swarm, agent, 2), "at agent " + agent);
        }
    }

    @Test
    void ignoresAnUndatedOrOldDeathOfAnUnknownMember() {
        Rig rig = new Rig(5, forgetful());
        long now = rig.nowNanos() / MILLI;
        rig.receive(1, died(9, Swarm.member(1).id()), died(10, now - FORGET_SECONDS * 1_000), died(11, now - 1_000));
        rig.run(2 * SECOND);
        assertNull(rig.agent().roster().find(Swarm.member(9).id()));
        assertNull(rig.agent().roster().find(Swarm.member(10).id()));
        assertEquals(
                Swarm.member(11).with(Status.DEAD),
                rig.agent().roster().find(Swarm.member(11).id()));
    }

    /** One side of the partition saw the member die; the other saw it leave. */
    @Test
    void aMemberThatMissedALeaveLearnsOfItLater() {
        Swarm swarm = Swarm.of(5, Settings.lan(), 85);
        swarm.network().only((from, to) -> from == 0 == (to == 0));
        swarm.run(60 * SECOND);
        swarm.act(2, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.run(2 * SECOND);
        assertEquals(Status.DEAD, status(swarm, 0, 2));
        swarm.network().heal();
        assertTrue(swarm.until(() -> status(swarm, 0, 2) == Status.LEFT, 30 * SECOND));
    }

    private static @Nullable Status status(Swarm swarm, int observer, int index) {
        Member held = swarm.agent(observer).roster().find(Swarm.member(index).id());
        return held == null ? null : held.status();
    }
}
