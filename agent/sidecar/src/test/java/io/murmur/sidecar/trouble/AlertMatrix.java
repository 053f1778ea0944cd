package io.murmur.sidecar.trouble;

import io.murmur.sidecar.trouble.Layout.AgentSpec;
import io.murmur.sidecar.trouble.Row.Step;
import io.murmur.sidecar.trust.security.Keyring;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** The failures that a swarm can suffer, and the alerts that each must raise. */
final class AlertMatrix {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String[] FOUR = {"ada", "ben", "dan", "eve"};
    private static final String[] HALF = {"dan", "eve"};
    private static final Layout FLAT = Layout.flat(FOUR);
    /** More than half of {@code gossip.driftMax}. */
    private static final int AHEAD_MILLIS = 8_000;

    private static final int HEAP_PERCENT = 92;
    /** Enough to exceed an agent's memory for entries. */
    private static final int ENTRIES = 1_500;

    private static final int VALUE_BYTES = 12_000;

    static final List<Row> TROUBLES = List.of(
            Row.of(
                            "killed",
                            FLAT,
                            deployment -> deployment.machine("eve").agent().kill(),
                            deployment -> deployment.machine("eve").start())
                    .fires("MurmurMembersDead", SOON, "eve", "south", "orchard"),
            Row.of(
                            "frozen",
                            FLAT,
                            deployment -> deployment.machine("eve").freeze(),
                            deployment -> deployment.machine("eve").thaw())
                    .fires("MurmurMembersDead", SOON, "eve", "south", "orchard"),
            Row.of(
                            "replaced",
                            FLAT,
                            deployment -> deployment.machine("eve").agent().kill(),
                            deployment -> deployment.machine("eve").replace())
                    .fires("MurmurMembersDead", SOON, "eve", "south", "orchard"),
            Row.of(
                            "parted evenly",
                            FLAT,
                            deployment -> deployment.partition(List.of("ada", "ben"), List.of("dan", "eve")),
                            Deployment::heal)
                    .fires("MurmurMembersParted", SOON, "ada", "ben", "dan", "eve", "north", "south", "orchard"),
            Row.of(
                            "parted unevenly",
                            FLAT,
                            deployment -> deployment.partition(List.of("ada", "ben", "dan"), List.of("eve")),
                            Deployment::heal)
                    .fires("MurmurMembersParted", SOON, "eve", "south", "orchard")
                    .mayFire("MurmurMembershipDisagrees", "MurmurAgentIsolated"),
            Row.of(
                            "wrong clock",
                            FLAT,
                            deployment -> deployment.machine("eve").injectFaults(AHEAD_MILLIS, 0),
                            deployment -> deployment.machine("eve").injectFaults(0, 0))
                    .fires("MurmurClockWrong", SOON, "eve", "south", "orchard"),
            Row.of(
                            "full disk",
                            FLAT,
                            AlertMatrix::fillDisk,
                            deployment ->
                                    deployment.machine(Layout.ON_SMALL_DISK).clearDisk())
                    .onSmallDisk()
                    .fires("MurmurStoreFails", SOON, Layout.ON_SMALL_DISK, "north", "orchard"),
            Row.of(
                            "full memory",
                            FLAT,
                            deployment -> deployment.machine("dan").injectFaults(0, HEAP_PERCENT),
                            deployment -> deployment.machine("dan").injectFaults(0, 0))
                    .fires("MurmurHeapFull", SOON, "dan", "south", "orchard")
                    // long GC pauses sometimes get it declared dead
                    .mayFire("MurmurMembersParted", "MurmurAgentSlow"),
            Row.of(
                            "flood of writes",
                            FLAT,
                            deployment -> write(deployment.machine("ada"), ENTRIES),
                            AlertMatrix::delete)
                    .fires("MurmurStateFull", SOON, "ada", "north", "orchard"),
            Row.of("Collector away", FLAT, Deployment::stopCollector, Deployment::startCollector)
                    .fires("MurmurTargetAway", SOON),
            Row.of(
                            "wrong key",
                            FLAT,
                            AlertMatrix::joinWithWrongKey,
                            deployment -> deployment.machine("fay").agent().stop())
                    .fires("MurmurSeedsSilent", SOON, "fay", "south", "orchard")
                    .fires("MurmurKeyDiffers", SOON, "ada", "north", "orchard"),
            Row.of(
                            "all agents gone",
                            FLAT,
                            deployment -> deployment.each(
                                    FOUR, machine -> machine.agent().kill()),
                            deployment -> deployment.restart(FOUR))
                    .fires("MurmurNothingTold", SOON),
            Row.of(
                            "lost quorum",
                            Layout.hierarchical(FOUR),
                            deployment -> deployment.each(
                                    HALF, machine -> machine.agent().kill()),
                            deployment -> deployment.restart(HALF))
                    .fires("MurmurMembersDead", SOON, "dan", "eve", "south", "orchard")
                    .mayFire("MurmurNoLeader", "MurmurNoSwarmLeader")
                    // the survivors replace their group, which outlasts only the shortened pending periods
                    .mayFireIfShortened("MurmurGroupLost"),
            Row.of("lost group", groups(), deployment -> deployment.isolateGroupOf("fay"), Deployment::heal)
                    .fires("MurmurGroupLost", Duration.ofMinutes(3), "orchard")
                    // the side without the top has none until it forms its own
                    .mayFire("MurmurNoSwarmLeader"),
            Row.of(
                            "target away",
                            Layout.flat(FOUR).direct(),
                            deployment -> deployment.machine("eve").freeze(),
                            deployment -> deployment.machine("eve").thaw())
                    .fires("MurmurTargetAway", SOON)
                    .fires("MurmurMembersDead", SOON, "eve", "south", "orchard"));

    /** No alert may fire in these. */
    static final List<Row> HEALTHY = List.of(
            Row.of("healthy and flat", FLAT, Step.NONE, Step.NONE),
            Row.of("healthy, without a Collector", Layout.flat(FOUR).direct(), Step.NONE, Step.NONE),
            Row.of("healthy in groups", groups(), Step.NONE, Step.NONE),
            Row.of(
                    "two healthy swarms at one Collector",
                    Layout.flat("ada", "ben", "cleo").withSwarm("meadow", "dan", "eve"),
                    Step.NONE,
                    Step.NONE),
            Row.of(
                    "agents join and leave",
                    FLAT,
                    deployment -> {
                        deployment.join(new AgentSpec("fay", "south", "orchard"));
                        deployment.machine("eve").agent().stop();
                    },
                    Step.NONE));

    private AlertMatrix() {}

    private static Layout groups() {
        return Layout.hierarchical("ada", "ben", "cleo", "dan", "eve", "fay")
                .with("tree.groupMax", "4")
                .with("tree.groupMin", "2");
    }

    private static void joinWithWrongKey(Deployment deployment) throws Exception {
        deployment.join(new AgentSpec("fay", "south", "orchard"), Keyring.generate(new SecureRandom()));
    }

    private static void fillDisk(Deployment deployment) throws Exception {
        Machine machine = deployment.machine(Layout.ON_SMALL_DISK);
        machine.fillDisk();
        write(machine, 1);
    }

    /** Writes {@code count} large values, ignoring rejections. */
    private static void write(Machine machine, int count) throws Exception {
        byte[] value = new byte[VALUE_BYTES];
        for (int i : IntStream.range(0, count).toArray()) {
            machine.put("key-" + i, value);
        }
    }

    private static void delete(Deployment deployment) throws Exception {
        for (int i : IntStream.range(0, ENTRIES).toArray()) {
            deployment.machine("ada").delete("key-" + i);
        }
    }
}
