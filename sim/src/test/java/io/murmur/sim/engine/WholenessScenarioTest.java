package io.murmur.sim.engine;

import static io.murmur.sim.engine.Rounds.advance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Copy;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sim.network.Cut;
import io.murmur.sim.network.ZoneRange;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.Topology;
import io.murmur.sim.scenario.Tuning;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No agent collects a tombstone while a part of the swarm that has missed the deletion may still return. */
@Tag("slow")
class WholenessScenarioTest {
    private static final long SEED = 23;
    private static final int AGENTS = 300;
    private static final long SECOND = 1_000_000_000L;
    private static final int ROUNDS_PER_SECOND = 5;
    private static final long RETENTION_MILLIS = 31_000;
    /** Rounds after which a healthy, converged swarm would collect a tombstone, plus a margin. */
    private static final int RETENTION = 36 * ROUNDS_PER_SECOND;
    /** Rounds until all agents notice a silent group: a 5 s timeout, plus reports and responses over two levels. */
    private static final int NOTICED = 14 * ROUNDS_PER_SECOND;
    /** Rounds until all agents know that every group is back, which is announced only after a further 30 s. */
    private static final int RECONFIRMED = 45 * ROUNDS_PER_SECOND;

    private static final ZoneRange ZONE = new ZoneRange(200, AGENTS);
    private static final byte[] DELETED = {1};
    private static final byte[] INSIDE = {2};
    private static final byte[] OUTSIDE = {3};
    private static final byte[] VALUE = {9};

    private static Swarm formed(long forgetNanos) {
        Scenario scenario = Scenario.update(AGENTS, 0, TimingKind.LOCKSTEP, 0).withTopology(Topology.HIERARCHICAL);
        HierarchySettings lan = Objects.requireNonNull(scenario.hierarchy());
        FormationSettings formation = lan.formation();
        HierarchySettings hierarchy = new HierarchySettings(
                lan.spread(),
                lan.election(),
                new FormationSettings(
                        formation.groupMax(),
                        formation.groupMin(),
                        formation.reportNanos(),
                        formation.vanishedNanos(),
                        formation.orphanNanos(),
                        formation.nearNanos(),
                        forgetNanos,
                        formation.tellings(),
                        formation.relays()),
                lan.priority(),
                lan.intervalNanos());
        Plan plan = Plans.plain(
                AGENTS,
                AGENTS,
                Copy.with(Tuning.NONE, Tuning::tombstoneMillis, RETENTION_MILLIS)
                        .settings(0),
                hierarchy,
                TimingKind.LOCKSTEP,
                SEED,
                2,
                64,
                scenario.network().conditions(SEED));
        return new Swarm(plan, (first, count) -> (agent, now, event) -> {});
    }

    private static Swarm formed() {
        return formed(FormationSettings.lan().forgetNanos());
    }

    private static void cut(Swarm swarm) {
        swarm.conditions(swarm.plan().conditions().with(new Cut.Off(ZONE)));
    }

    private static void heal(Swarm swarm) {
        swarm.conditions(swarm.plan().conditions());
    }

    private static Agent agent(Swarm swarm, int index) {
        return Objects.requireNonNull(swarm.agent(index));
    }

    private static @Nullable Entry held(Swarm swarm, int index, byte[] key) {
        return agent(swarm, index).state().get(Scope.SWARM.position(key, new Hasher()));
    }

    private static boolean whole(Swarm swarm, int index) {
        return ((Hierarchy) agent(swarm, index).extension()).allGroupsReachable();
    }

    private static List<Integer> running(Swarm swarm) {
        return IntStream.range(0, AGENTS).filter(swarm::running).boxed().toList();
    }

    private static long reporting(Swarm swarm, boolean whole) {
        return running(swarm).stream()
                .filter(index -> whole(swarm, index) == whole)
                .count();
    }

    private static long tombstones(Swarm swarm, int end) {
        return IntStream.range(0, end)
                .filter(swarm::running)
                .mapToObj(index -> held(swarm, index, DELETED))
                .filter(entry -> entry != null && entry.isTombstone())
                .count();
    }

    /** Writes the key, then runs until every agent is ready to collect tombstones. */
    private static void warmUp(Swarm swarm) {
        swarm.put(5, DELETED, VALUE);
        advance(swarm, RECONFIRMED + RETENTION);
        assertEquals(AGENTS, reporting(swarm, true));
    }

    @Test
    void allAgentsNoticeAnUnreachableGroupAndItsReturn() {
        try (Swarm swarm = formed()) {
            advance(swarm, RECONFIRMED);
            assertEquals(AGENTS, reporting(swarm, true));
            cut(swarm);
            advance(swarm, NOTICED);
            assertEquals(AGENTS, reporting(swarm, false));
            advance(swarm, RETENTION);
            assertEquals(AGENTS, reporting(swarm, false));
            heal(swarm);
            advance(swarm, NOTICED + RECONFIRMED);
            assertEquals(AGENTS, reporting(swarm, true));
        }
    }

    @Test
    void writesAndDeletionsSurviveALongPartition() {
        try (Swarm swarm = formed()) {
            warmUp(swarm);
            cut(swarm);
            swarm.put(250, INSIDE, VALUE);
            swarm.put(150, OUTSIDE, VALUE);
            swarm.delete(5, DELETED);
            advance(swarm, 3 * RETENTION);
            assertEquals(ZONE.first(), tombstones(swarm, ZONE.first()), "the agents that still remember the deletion");
            heal(swarm);
            advance(swarm, NOTICED + RECONFIRMED);
            for (int index = 0; index < AGENTS; index++) {
                assertNotNull(held(swarm, index, INSIDE), "written in the zone, at agent " + index);
                assertNotNull(held(swarm, index, OUTSIDE), "written outside, at agent " + index);
                Entry deleted = held(swarm, index, DELETED);
                assertTrue(deleted == null || deleted.isTombstone(), "deleted, at agent " + index);
            }
            advance(swarm, 2 * RETENTION);
            for (int index = 0; index < AGENTS; index++) {
                assertEquals(null, held(swarm, index, DELETED), "collected, at agent " + index);
                assertNotNull(held(swarm, index, INSIDE));
                assertNotNull(held(swarm, index, OUTSIDE));
            }
        }
    }

    @Test
    void aNewRootLeaderStillWaitsForAnUnreachableGroup() {
        try (Swarm swarm = formed()) {
            warmUp(swarm);
            cut(swarm);
            swarm.delete(5, DELETED);
            advance(swarm, 2 * NOTICED);
            int leader = leader(swarm);
            swarm.leave(leader);
            advance(swarm, NOTICED);
            swarm.crash(leader); // it has left, so no member is marked dead
            advance(swarm, 2 * RETENTION);
            assertTrue(leader(swarm) != leader);
            assertEquals(
                    0,
                    running(swarm).stream()
                            .mapToInt(index -> agent(swarm, index).roster().dead())
                            .sum());
            assertEquals(AGENTS - 1, reporting(swarm, false));
            assertEquals(ZONE.first() - 1, tombstones(swarm, ZONE.first()));
        }
    }

    /** Returns the root leader. */
    private static int leader(Swarm swarm) {
        return running(swarm).stream()
                .filter(index -> {
                    var memberships =
                            ((Hierarchy) agent(swarm, index).extension()).view().memberships();
                    return memberships.size() > 1 && memberships.get(1).holdsLease(swarm.nowNanos());
                })
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aGroupThatNeverComesBackIsForgotten() {
        try (Swarm swarm = formed(60 * SECOND)) {
            warmUp(swarm);
            cut(swarm);
            swarm.delete(5, DELETED);
            advance(swarm, RETENTION);
            assertEquals(ZONE.first(), tombstones(swarm, ZONE.first()));
            advance(swarm, NOTICED + 60 * ROUNDS_PER_SECOND + RECONFIRMED + RETENTION);
            assertEquals(0, tombstones(swarm, ZONE.first()));
            assertTrue(whole(swarm, ZONE.first()), "the other side has given up its unit, and forgotten it too");
        }
    }

    @Test
    void allGroupsWaitForAMemberThatIsMarkedDead() {
        try (Swarm swarm = formed()) {
            warmUp(swarm);
            swarm.delete(5, DELETED);
            swarm.crash(299);
            advance(swarm, NOTICED + 10 * ROUNDS_PER_SECOND);
            assertEquals(AGENTS - 1, reporting(swarm, false));
        }
    }
}
