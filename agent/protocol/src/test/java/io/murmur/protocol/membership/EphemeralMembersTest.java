package io.murmur.protocol.membership;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.deletion.LeaveMarker;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

/** Checks that nobody waits for an ephemeral member. */
class EphemeralMembersTest {
    private final Swarm swarm = Swarm.of(3, Settings.lan(), 7);

    private int job() {
        int job = swarm.joinEphemeral(0);
        swarm.run(SECOND);
        return job;
    }

    @Property(tries = 200)
    void aRefutationOverridesAnyClaimAndKeepsTheKind(
            @ForAll boolean ephemeral, @ForAll @LongRange(max = 1 << 23) long high, @ForAll boolean last) {
        Member member = Swarm.member(0).with(Member.following(-1, ephemeral), Status.ALIVE);
        for (long field : new long[] {0, 1, high}) {
            Member claim = member.with(((field << 40) - (last ? 1 : 0)) & Long.MAX_VALUE, Status.DEAD);
            Member refuted = member.aliveAfter(claim.incarnation());
            assertTrue(refuted.overrides(claim));
            assertEquals(ephemeral, refuted.ephemeral());
        }
    }

    @Test
    void aLiarCannotMakeAMemberEphemeral() {
        Member forged = Swarm.member(2).with(Member.following(-1, true), Status.ALIVE);
        swarm.deliver(
                Swarm.address(1),
                0,
                Datagram.from(Swarm.member(1).id(), new Message.Update(forged, forged.id()))
                        .encoded(),
                0);
        assertFalse(swarm.until(() -> swarm.agent(0).roster().ephemeral() > 0, 5 * SECOND));
    }

    @Test
    void aDeadOneIsNoAbsenceAndIsForgottenAfterAMinute() {
        int job = job();
        Agent server = swarm.agent(0);
        assertEquals(
                2,
                AwaitedMembers.toSave(server.id(), server.roster(), server.awaited())
                        .size());
        swarm.crash(job);
        assertTrue(swarm.until(() -> server.roster().live() == 3, 10 * SECOND));
        assertEquals(0, server.roster().dead());
        assertEquals(List.of(), server.awaited());
        assertEquals(List.of(), server.dead());
        int newcomer = swarm.join(0);
        swarm.run(55 * SECOND);
        assertNotNull(server.roster().find(Swarm.member(job).id()));
        assertNull(swarm.agent(newcomer).roster().find(Swarm.member(job).id()));
        swarm.run(15 * SECOND);
        swarm.running().forEach(agent -> assertEquals(4, agent.roster().size()));
    }

    @Test
    void aFewLastingMembersFindManyDeadAtOnce() {
        int[] jobs = IntStream.range(0, 60).map(_ -> swarm.joinEphemeral(0)).toArray();
        swarm.run(5 * SECOND);
        IntStream.of(jobs).forEach(swarm::crash);
        assertTrue(swarm.until(() -> swarm.allSeeAlive(0, 1, 2), 20 * SECOND));
    }

    @Test
    void oneThatWasForgottenJoinsAgain() {
        int job = job();
        swarm.network().only((from, to) -> from != job && to != job);
        swarm.run(90 * SECOND);
        assertEquals(3, swarm.agent(0).roster().size());
        swarm.network().heal();
        assertTrue(swarm.until(() -> swarm.allSeeAlive(0, 1, 2, job), 30 * SECOND));
        assertEquals(1, swarm.agent(0).roster().ephemeral());
    }

    @Test
    void itLeavesNoMarker() {
        int job = job();
        swarm.act(job, agent -> agent.leaveWithState(swarm.nowNanos(), 0));
        swarm.run(2 * SECOND);
        assertEquals(Status.LEFT, Swarm.status(swarm.agent(0), job));
        assertNull(LeaveMarker.find(swarm.agent(0).state()));
    }

    @Test
    void itIsNoReplicaBesideLastingMembers() {
        job();
        Entry entry = ((Outcome.Written) swarm.put(0, "order", "17")).entry();
        assertEquals(3, swarm.confirm(0, entry, 4, 5 * SECOND).copies());
    }

    @Test
    void itsKeysLastAsLongAsItDoesAndAreErasedSoonAfter() {
        int job = job();
        EntryDraft draft = new EntryDraft(
                Bytes.utf8("busy"), new EntryDraft.Value(Bytes.utf8("yes")), Scope.SWARM, new Lifetime(0, true));
        Entry[] written = new Entry[1];
        swarm.act(job, agent -> written[0] = ((Outcome.Written) agent.write(swarm.nowNanos(), draft)).entry());
        swarm.run(150 * SECOND);
        assertEquals(written[0], swarm.agent(0).state().get(written[0].key()));
        swarm.crash(job);
        swarm.run(90 * SECOND);
        assertTrue(Objects.requireNonNull(swarm.agent(0).state().get(written[0].key()))
                .isTombstone());
    }
}
