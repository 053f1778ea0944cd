package io.murmur.sidecar.feature.bridge;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.feature.bridge.Liveness.Renewal;
import io.murmur.sidecar.feature.bridge.Liveness.Report;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Steps a group of three and an observer in another group through virtual time. Entries reach all agents within a second. */
class LivenessTest {
    private static final long ADA = 0;
    private static final long BEN = 1;
    private static final long CLEO = 2;
    private static final long NO_LEADER = -1;

    private final Liveness observer = new Liveness();
    private final Map<Long, Liveness> group = Map.of(ADA, new Liveness(), BEN, new Liveness(), CLEO, new Liveness());
    private final Map<Long, Long> versions = new HashMap<>(Map.of(ADA, 1L, BEN, 1L, CLEO, 1L));
    private final Map<Long, Set<Long>> reported = new HashMap<>();
    private final Set<Long> down = new HashSet<>();
    private long leader = ADA;
    private long lastVersion = 1;
    private long now;

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now++;
            observer.tick(now, versions);
            for (long agent : List.of(ADA, BEN, CLEO)) {
                if (!down.contains(agent)) {
                    tick(agent, requireNonNull(group.get(agent)));
                }
            }
        }
    }

    private void tick(long agent, Liveness liveness) {
        liveness.tick(now, versions);
        if (liveness.renewal(agent, now) != Renewal.NONE) {
            versions.put(agent, ++lastVersion);
        }
        Set<Long> dead = liveness.report(agent, agent == leader, id -> down.contains(id) ? Status.DEAD : Status.ALIVE);
        if (!dead.equals(reported.getOrDefault(agent, Set.of()))) {
            reported.put(agent, dead);
            Report report = dead.isEmpty() ? null : new Report(++lastVersion, dead);
            observer.onReport(agent, report);
            group.values().forEach(member -> member.onReport(agent, report));
        }
    }

    private List<Long> alive() {
        return versions.keySet().stream()
                .filter(agent -> observer.isAlive(agent, requireNonNull(versions.get(agent))))
                .sorted()
                .toList();
    }

    @Test
    void detectsDeathsWithAndWithoutALeaderAndRecoversWhenAgentsReturn() {
        run(101);
        assertEquals(List.of(ADA, BEN, CLEO), alive());

        down.add(CLEO);
        run(1);
        assertEquals(List.of(ADA, BEN), alive(), "the leader reports a death at once");

        down.add(ADA);
        leader = NO_LEADER;
        run(20);
        assertEquals(List.of(ADA, BEN), alive(), "one or two missed heartbeats are tolerated");
        run(12);
        assertEquals(List.of(BEN), alive(), "without a leader, a dead agent times out");

        down.remove(CLEO);
        run(2);
        assertEquals(List.of(BEN, CLEO), alive(), "a new version overrides the dead leader's report");

        down.remove(ADA);
        run(2);
        assertEquals(List.of(ADA, BEN, CLEO), alive());
        assertEquals(Set.of(), reported.get(ADA), "the former leader withdraws its report");
    }

    @Test
    void aFormerLeaderKeepsItsReportButAddsNoMember() {
        down.add(CLEO);
        run(1);
        leader = NO_LEADER;
        down.add(BEN);
        run(5);

        assertEquals(Map.of(ADA, Set.of(CLEO)), reported);
    }

    @Test
    void aReportVoidsOnlyOlderEntriesAndMakesItsSubjectRenewAllOfThem() {
        observer.tick(now, versions);
        observer.onReport(ADA, new Report(5, Set.of(BEN)));

        assertFalse(observer.isAlive(BEN, 4));
        assertTrue(observer.isAlive(BEN, 6));
        assertEquals(Renewal.ALL, observer.renewal(BEN, now));

        observer.onReport(ADA, null);
        assertTrue(observer.isAlive(BEN, 4));
    }

    @Test
    void aLeaderReportsAMemberThatDiedAndWasDismissedBetweenTwoTicksUntilItWritesAgain() {
        observer.onDismissed(BEN);
        observer.tick(++now, versions);
        observer.tick(++now, versions);
        assertEquals(Set.of(BEN), observer.report(ADA, true, _ -> Status.LEFT));
        assertEquals(Set.of(), observer.report(ADA, true, _ -> Status.ALIVE));

        versions.merge(BEN, 1L, Long::sum);
        observer.tick(++now, versions);
        assertEquals(Set.of(), observer.report(ADA, true, _ -> Status.LEFT));
    }

    @Test
    void anAgentTimesOutAfterThirtySecondsAndALongerIntervalDoesNotReviveIt() {
        observer.tick(0, versions);
        assertFalse(observer.tick(30, versions));
        assertTrue(observer.tick(31, versions));
        assertEquals(List.of(), alive());

        resize(100);
        observer.tick(32, versions);
        observer.tick(33, versions);
        assertFalse(observer.isAlive(ADA, 1));
    }

    @Test
    void heartbeatsPreventTimeoutsAtNoMoreThanOneWriteASecond() {
        for (int agents : List.of(3, 400, 2, 50)) {
            resize(agents);
            int writes = 0;
            for (int second = 0; second < 1000; second++) {
                observer.tick(++now, versions);
                assertEquals(agents, alive().size());
                List<Long> due = versions.keySet().stream()
                        .filter(agent -> observer.renewal(agent, now) == Renewal.ONE)
                        .toList();
                due.forEach(agent -> versions.merge(agent, 1L, Long::sum));
                writes += due.size();
            }
            assertTrue(writes <= 1000, writes + " writes by " + agents);
        }
    }

    @Test
    void aNewObserverDoesNotReviveAnAgentWhoseLastHeartbeatIsOld() {
        long latest = Version.of(100_000, 0);
        long old = Version.of(50_000, 0);
        assertTrue(observer.isOutdated(ADA, old, latest));

        observer.tick(now, Map.of(ADA, old, BEN, Version.of(90_000, 0)));

        assertTrue(observer.isOutdated(ADA, old, latest));
        assertFalse(observer.isOutdated(BEN, old, latest), "a heartbeat renews only one of an agent's entries");
    }

    private void resize(int agents) {
        versions.keySet().removeIf(agent -> agent >= agents);
        LongStream.range(0, agents).forEach(agent -> versions.putIfAbsent(agent, 1L));
    }
}
