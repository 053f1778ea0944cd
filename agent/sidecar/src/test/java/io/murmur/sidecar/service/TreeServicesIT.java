package io.murmur.sidecar.service;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ServiceSpec;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.service.Services.Search;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In a tree no agent sees the members of other groups, yet lookups return only the services of live agents. */
@Timeout(300)
class TreeServicesIT {
    private static final int AGENTS = 8;
    private static final int GROUP_MAX = 4;
    private static final Search ANY = new Search(List.of(), false, false, 10);

    private final TestSwarm swarm = new TestSwarm();

    @AfterEach
    void stop() {
        swarm.close();
    }

    private synchronized void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() - end < 0,
                    () -> "never: " + what
                            + swarm.agents().stream()
                                    .map(one -> "\n" + one.node().view().tree())
                                    .toList());
            TimeUnit.MILLISECONDS.timedWait(this, 50);
        }
    }

    private static long group(Sidecar one) {
        return requireNonNull(one.node().view().leadership()).group();
    }

    /** Returns whether an agent is in a group of legal size that is attached to the tree. */
    private static boolean settled(Sidecar one) {
        TreeView tree = one.node().view().tree();
        return tree != null
                && tree.tree().top() > 0
                && !tree.cutOff()
                && one.node().view().roster().live() <= GROUP_MAX;
    }

    private static List<String> found(Sidecar by) {
        return by.services().find("web", ANY).stream().map(Instance::agent).toList();
    }

    /** Two agents of different groups. */
    private record Apart(Sidecar seeker, Sidecar owner) {}

    /**
     * Starts a tree, registers a service in the group that sorts first by size, and waits until another group finds it.
     */
    private Apart register(Comparator<Integer> bySize) throws Exception {
        for (int i = 0; i < AGENTS; i++) {
            swarm.start("{swarm: {topology: hierarchical}, tree: {groupMax: 4, groupMin: 2}, api: {enabled: false}}");
        }
        await("groups form", () -> swarm.agents().stream().allMatch(TreeServicesIT::settled));
        Sidecar owner = Collections.min(
                swarm.agents(),
                Comparator.comparing(one -> one.node().view().roster().live(), bySize));
        Sidecar seeker = swarm.agents().stream()
                .filter(other -> group(other) != group(owner))
                .findFirst()
                .orElseThrow();

        owner.registrations().register(ServiceSpec.read("web", "{port: 80}")).get(30, TimeUnit.SECONDS);
        await(
                "the service is found",
                () -> found(seeker).equals(List.of(owner.node().self().name())));
        return new Apart(seeker, owner);
    }

    @Test
    void aDeadMemberOfAnotherGroupIsNotFound() throws Exception {
        Apart two = register(Comparator.reverseOrder());
        two.owner.node().kill();
        await("the service is gone", () -> found(two.seeker).isEmpty());
    }

    /** The smallest group usually has two members, so it loses its quorum when one dies. */
    @Test
    @Tag("campaign")
    void aServiceTimesOutWhenNoLeaderReportsItsAgentDead() throws Exception {
        Apart two = register(Comparator.naturalOrder());
        two.owner.node().kill();
        await("the service is gone", () -> found(two.seeker).isEmpty());
    }

    @Test
    @Tag("campaign")
    void heartbeatsKeepAServiceAliveUntilItsWholeGroupDies() throws Exception {
        Apart two = register(Comparator.naturalOrder());
        Set<Long> versions = new HashSet<>();
        await("four heartbeats", () -> {
            List<Instance> found = two.seeker.services().find("web", ANY);
            assertEquals(1, found.size());
            versions.add(found.getFirst().version());
            return versions.size() > 4;
        });
        swarm.agents().stream()
                .filter(one -> group(one) == group(two.owner))
                .toList()
                .forEach(one -> one.node().kill());
        await("the service is gone", () -> found(two.seeker).isEmpty());
    }
}
