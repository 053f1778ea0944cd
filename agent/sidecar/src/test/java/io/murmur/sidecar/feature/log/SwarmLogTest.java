package io.murmur.sidecar.feature.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SwarmLogTest {
    private final Lines lines = new Lines(SwarmLog.class).all();
    private final SwarmLog log = new SwarmLog(busyExecutor());

    /** Returns an executor that never gets to a task, so that no timer of the log fires during a test. */
    private static ScheduledExecutorService busyExecutor() {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        var _ = executor.submit(() -> new CountDownLatch(1).await(1, TimeUnit.DAYS));
        return executor;
    }

    @AfterEach
    void close() {
        lines.close();
        log.close();
    }

    private void change(int number, String name, Status status, @Nullable Status before) {
        Address address = new Address(0, 0xFFFF_0A00_0000L + number, 7946);
        log.event(new Event.MemberChanged(new Member(number, address, 1, status, name), before));
    }

    @Test
    void logsEachTransitionWithTheMembersNameAndAddress() {
        change(2, "ben", Status.ALIVE, null);
        change(3, "cleo", Status.DEAD, Status.SUSPECT);
        change(4, "dan", Status.LEFT, Status.ALIVE);
        change(5, "eve", Status.ALIVE, Status.DEAD);
        log.close();
        assertEquals(
                List.of(
                        "INFO ben at 10.0.0.2:7946 joined",
                        "WARNING cleo at 10.0.0.3:7946 is dead",
                        "INFO dan at 10.0.0.4:7946 left",
                        "INFO eve at 10.0.0.5:7946 is back"),
                lines.seen());
    }

    @Test
    void theDeathOfAnEphemeralMemberIsNoWarning() {
        Address address = new Address(0, 0xFFFF_0A00_0002L, 7946);
        Member job = new Member(2, address, Member.following(0, true), Status.DEAD, "job");
        log.event(new Event.MemberChanged(job, Status.SUSPECT));
        log.close();
        assertEquals(List.of("INFO job at 10.0.0.2:7946 ended without leaving"), lines.seen());
    }

    @Test
    void theLastLinesOfAnAgentThatLeavesAreWrittenBeforeItExits() {
        log.event(new Event.LifecycleChanged(Lifecycle.LEAVING));
        log.event(new Event.LifecycleChanged(Lifecycle.LEFT));
        log.close();

        assertEquals(
                List.of("INFO this agent is leaving the swarm", "INFO this agent has left the swarm"), lines.seen());
    }

    @Test
    void coalescesThousandsOfSimultaneousDeaths() {
        IntStream.rangeClosed(1, 5_000).forEach(i -> change(i, "agent" + i, Status.DEAD, Status.SUSPECT));
        log.close();
        int logged = lines.seen().size();
        assertTrue(logged <= 2, logged + " lines");
        assertTrue(lines.seen().getFirst().endsWith("are dead"), lines.seen().getFirst());
    }

    @Test
    void aJoiningAgentDoesNotLogExistingMembersAsJoins() {
        log.event(new Event.LifecycleChanged(Lifecycle.JOINING));
        IntStream.rangeClosed(1, 40).forEach(i -> change(i, "agent" + i, Status.ALIVE, null));
        log.event(new Event.LifecycleChanged(Lifecycle.READY));
        log.close();
        assertEquals(
                List.of(
                        "INFO this agent joined the swarm of 40 members (agent1 at 10.0.0.1:7946, agent2 at 10.0.0.2:7946,"
                                + " agent3 at 10.0.0.3:7946 and others)"),
                lines.seen());
    }

    @Test
    void namesAFlappingMemberOnce() {
        IntStream.range(0, 5).forEach(_ -> change(3, "cleo", Status.DEAD, Status.SUSPECT));
        log.close();
        assertEquals(List.of("WARNING cleo at 10.0.0.3:7946 is dead"), lines.seen());
    }
}
