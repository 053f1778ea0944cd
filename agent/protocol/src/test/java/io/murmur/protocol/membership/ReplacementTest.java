package io.murmur.protocol.membership;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.Test;

/** Checks that agents do not wait for dead members that will not return. */
class ReplacementTest {
    private final Swarm swarm = Swarm.of(5, Settings.lan(), 91);

    private boolean allSee(Status status, int index) {
        return swarm.running().stream().allMatch(agent -> Swarm.status(agent, index) == status);
    }

    /** Starts a new agent with the name and address of one that crashed. */
    private int replace(int index) {
        Member before = Swarm.member(index);
        Member next = new Member(77, before.address(), 0, Status.ALIVE, before.name());
        return swarm.join(next, before.address(), 0);
    }

    @Test
    void aMemberReplacedWhileDeadIsMarkedAsLeft() {
        swarm.crash(3);
        assertTrue(swarm.until(() -> allSee(Status.DEAD, 3), 30 * SECOND));
        replace(3);
        assertTrue(swarm.until(() -> noMemberIsDead(5), 5 * SECOND));
        assertEquals(Status.LEFT, Swarm.status(swarm.agent(0), 3));
    }

    @Test
    void aMemberReplacedBeforeItsFailureIsDetectedIsMarkedAsLeft() {
        swarm.crash(3);
        replace(3);
        assertTrue(swarm.until(() -> allSee(Status.LEFT, 3), 30 * SECOND));
        assertTrue(noMemberIsDead(5));
    }

    private boolean noMemberIsDead(int live) {
        return swarm.running().stream()
                .allMatch(agent -> agent.roster().dead() == 0 && agent.roster().live() == live);
    }

    /** Two agents on one machine may share a name, and an address may be reassigned to another machine. */
    @Test
    void reusingOnlyTheNameOrTheAddressDoesNotReplaceAMember() {
        swarm.crash(3);
        assertTrue(swarm.until(() -> allSee(Status.DEAD, 3), 30 * SECOND));
        Member dead = Swarm.member(3);
        swarm.join(new Member(78, Swarm.address(8), 0, Status.ALIVE, dead.name()), Swarm.address(8), 0);
        swarm.join(new Member(79, dead.address(), 0, Status.ALIVE, "other"), dead.address(), 0);
        swarm.run(30 * SECOND);
        assertEquals(Status.DEAD, Swarm.status(swarm.agent(0), 3));
    }

    private boolean dismiss(int by, int index) {
        boolean[] dismissed = new boolean[1];
        long id = Swarm.member(index).id();
        swarm.act(by, agent -> dismissed[0] = agent.dismiss(swarm.nowNanos(), id));
        return dismissed[0];
    }

    @Test
    void onlyDeadMembersCanBeDismissed() {
        assertFalse(dismiss(0, 3), "it lives");
        assertFalse(dismiss(0, 40), "it is unknown");
        swarm.crash(3);
        assertTrue(swarm.until(() -> allSee(Status.DEAD, 3), 30 * SECOND));
        assertTrue(dismiss(0, 3));
        assertTrue(dismiss(0, 3), "again");
        assertTrue(swarm.until(() -> allSee(Status.LEFT, 3), SECOND));
    }

    @Test
    void aMemberDismissedByMistakeRejoins() {
        swarm.network().only((from, to) -> from == 3 == (to == 3));
        assertTrue(swarm.until(() -> Swarm.status(swarm.agent(0), 3) == Status.DEAD, 30 * SECOND));
        assertTrue(dismiss(0, 3));
        swarm.run(60 * SECOND);
        swarm.network().heal();
        assertTrue(swarm.until(() -> swarm.allSeeAlive(0, 1, 2, 3, 4), 15 * SECOND));
    }
}
