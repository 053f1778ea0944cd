package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.tree.election.ElectionSettings;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.SeededRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Injects random faults, derived from the group's seed: partitions, loss, crashes, restarts with and without a disk,
 * full and slow disks, dead relays and departures. Membership changes throughout, and only some members observe each
 * change.
 */
public final class Chaos {
    private static final int SIZE_MIN = 3;
    private static final int SIZE_SPAN = 6;
    private static final int OUTSIDERS_SPAN = 4;
    private static final long PAUSE_NANOS_MIN = 50 * Links.MILLI;
    private static final long PAUSE_NANOS_SPAN = 1_400 * Links.MILLI;

    private final Group group;
    private final SeededRandom random;

    private Chaos(Group group) {
        this.group = group;
        this.random = group.random();
    }

    /**
     * Returns a group of 3..8 members and up to three non-members, with up to 10 % clock drift. Every other group uses
     * relays, as a large one would.
     */
    public static Group group(long seed) {
        SeededRandom traits = new SeededRandom(seed ^ 0x5EEDL);
        int size = SIZE_MIN + traits.nextInt(SIZE_SPAN);
        int salt = traits.nextInt(1_000);
        Group group = new Group(
                seed,
                size,
                traits.nextInt(OUTSIDERS_SPAN),
                Group.Traits.of(
                        id -> new SeededRandom(salt + id).nextInt(3) * 10,
                        id -> new double[] {0.9, 1.1, 1}[new SeededRandom(salt * 31L + id).nextInt(3)]),
                traits.nextInt(2) == 0 ? ElectionSettings.lan() : relayed(ElectionSettings.lan()));
        if (traits.nextInt(2) == 0) {
            group.nodes().forEach(node -> node.members(Group.ids(group.nodes().size())));
        }
        return group;
    }

    private static ElectionSettings relayed(ElectionSettings direct) {
        return new ElectionSettings(
                direct.heartbeatNanos(),
                direct.leaseNanos(),
                direct.clockDrift(),
                direct.candidacyNanos(),
                direct.stepNanos(),
                direct.spreadNanos(),
                direct.handOverMargin(),
                direct.handOverAfterNanos(),
                1,
                direct.collectNanos());
    }

    /** Runs the group through a number of faults. */
    public static void inject(Group group, int faults) {
        Chaos chaos = new Chaos(group);
        for (int i = 0; i < faults; i++) {
            group.runFor(PAUSE_NANOS_MIN + (long) (chaos.random.nextDouble() * PAUSE_NANOS_SPAN));
            chaos.inject();
        }
    }

    private void inject() {
        switch (random.nextInt(16)) {
            case 0 -> part();
            case 1 -> cutOneWay();
            case 2 -> group.links().heal();
            case 3 -> disturb();
            case 4 -> randomNode().crash();
            case 5 -> randomNode().restart();
            case 6 -> restartAll();
            case 7 -> randomNode().members(some());
            case 8 -> setMembers(some());
            case 9 -> setMembers(Group.ids(group.nodes().size()));
            case 10 -> disruptReconfiguration();
            case 11 -> killRelays();
            case 12, 13 -> randomNode().disk(List.of(Node.Disk.values()).get(random.nextInt(3)));
            default -> disruptLeader();
        }
    }

    private void setMembers(Ids seen) {
        group.nodes().forEach(node -> node.members(seen));
    }

    /** Partitions the group or disrupts the leader during a multi-step reconfiguration. */
    private void disruptReconfiguration() {
        setMembers(some());
        group.runFor((long) (random.nextDouble() * 4 * group.settings.heartbeatNanos()));
        if (random.nextInt(2) == 0) {
            part();
        } else {
            disruptLeader();
        }
        setMembers(some());
    }

    private void killRelays() {
        group.nodes().stream().filter(node -> node.relayed() > 0).forEach(Node::crash);
        group.resetCounters();
    }

    private Node randomNode() {
        return group.nodes().get(random.nextInt(group.nodes().size()));
    }

    private void part() {
        Set<Long> side = new HashSet<>();
        Set<Long> other = new HashSet<>();
        group.nodes().forEach(node -> (random.nextInt(2) == 0 ? side : other).add(node.id));
        group.links().partition(side, other);
    }

    private void cutOneWay() {
        for (int i = 0; i < group.nodes().size(); i++) {
            group.links().cut(randomNode().id, randomNode().id);
        }
    }

    private void disturb() {
        group.links().loss = random.nextInt(3) * 0.15;
        group.links().duplicates = random.nextInt(2) * 0.1;
        group.links().latencyNanosMax = new long[] {2, 2, 150, 900}[random.nextInt(4)] * Links.MILLI;
    }

    /** Restarts all crashed members, and occasionally one member without its disk. */
    private void restartAll() {
        group.nodes().stream().filter(node -> !node.up()).forEach(Node::restart);
        if (random.nextInt(6) == 0) {
            randomNode().restartWithoutDisk();
        }
    }

    /** Crashes the leader, makes it leave, changes its membership view or isolates it. */
    private void disruptLeader() {
        group.leader().ifPresent(leader -> {
            switch (random.nextInt(4)) {
                case 0 -> leader.crash();
                case 1 -> leader.leave();
                case 2 -> leader.members(some());
                default -> group.nodes().forEach(node -> group.links().cut(leader.id, node.id));
            }
        });
    }

    private Ids some() {
        return Ids.of(group.nodes().stream()
                .mapToLong(node -> node.id)
                .filter(id -> random.nextInt(4) > 0)
                .toArray());
    }

    /** Returns whether any member lost its hard state, which may leave too few voters. */
    public static boolean lostDisks(Group group) {
        return group.nodes().stream().anyMatch(Node::abstains);
    }

    /** Clears all faults: heals the links, restarts all members and gives them the full membership. */
    public static void end(Group group) {
        group.links().heal();
        group.links().loss = 0;
        group.links().duplicates = 0;
        group.links().latencyNanosMax = 2 * Links.MILLI;
        group.nodes().forEach(node -> node.disk(Node.Disk.SOUND));
        group.nodes().forEach(Node::restart);
        group.nodes().forEach(node -> node.members(Group.ids(group.nodes().size())));
    }
}
