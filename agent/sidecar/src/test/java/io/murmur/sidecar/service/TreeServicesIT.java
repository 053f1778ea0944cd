package io.murmur.sidecar.service;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.ServiceSpec;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.service.Services.Search;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In a tree of several groups no agent sees the members of all others, and finds services of live ones all the same. */
@Timeout(300)
class TreeServicesIT {
    private static final int AGENTS = 8;
    private static final int GROUP_MAX = 4;
    private static final Search ANY = new Search(List.of(), false, false, 10);

    private final Keyring keyring = Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom())));
    private final List<Sidecar> swarm = new ArrayList<>();

    @AfterEach
    void stop() {
        swarm.forEach(Sidecar::close);
    }

    private void start() throws Exception {
        String seed = swarm.isEmpty()
                ? ""
                : "\"127.0.0.1:%d\""
                        .formatted(swarm.getFirst().node().self().address().port());
        Config config = ConfigReader.read("test", """
                swarm: {topology: hierarchical}
                tree: {groupMax: 4, groupMin: 2}
                agent: {name: agent-%d, bind: "127.0.0.1:0", join: [%s]}
                api: {enabled: false}
                """.formatted(swarm.size(), seed), Map.of());
        swarm.add(Sidecar.start(config, keyring, "test", List.of()));
    }

    private synchronized void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() - end < 0,
                    () -> "never: " + what
                            + swarm.stream()
                                    .map(one -> "\n" + one.node().view().tree())
                                    .toList());
            TimeUnit.MILLISECONDS.timedWait(this, 50);
        }
    }

    private static long group(Sidecar one) {
        return requireNonNull(one.node().view().leadership()).group();
    }

    /** Whether an agent has come into a group that is whole, and is led. */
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

    /** Starts a tree, and has a service of the group that comes first by its size found in another one. */
    private Apart register(Comparator<Integer> bySize) throws Exception {
        for (int i = 0; i < AGENTS; i++) {
            start();
        }
        await("groups form", () -> swarm.stream().allMatch(TreeServicesIT::settled));
        Sidecar owner = Collections.min(
                swarm, Comparator.comparing(one -> one.node().view().roster().live(), bySize));
        Sidecar seeker = swarm.stream()
                .filter(other -> group(other) != group(owner))
                .findFirst()
                .orElseThrow();

        owner.services().register(ServiceSpec.read("web", "{port: 80}")).get(30, TimeUnit.SECONDS);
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

    /** The smallest group has two members as a rule, and has no leader after the death of one. */
    @Test
    @Tag("campaign")
    void aServiceIsGoneThoughNoLeaderIsLeftToTellIt() throws Exception {
        Apart two = register(Comparator.naturalOrder());
        two.owner.node().kill();
        await("the service is gone", () -> found(two.seeker).isEmpty());
    }

    @Test
    @Tag("campaign")
    void aGroupGivesSignsOfLifeUntilAllOfItDies() throws Exception {
        Apart two = register(Comparator.naturalOrder());
        Set<Long> versions = new HashSet<>();
        await("four signs of life", () -> {
            List<Instance> found = two.seeker.services().find("web", ANY);
            assertEquals(1, found.size());
            versions.add(found.getFirst().version());
            return versions.size() > 4;
        });
        swarm.stream()
                .filter(one -> group(one) == group(two.owner))
                .toList()
                .forEach(one -> one.node().kill());
        await("the service is gone", () -> found(two.seeker).isEmpty());
    }
}
