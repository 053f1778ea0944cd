package io.murmur.hierarchical.tree.group;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves lost groups that will never report again. This agent remembers what has dropped out of its view of the
 * tree, for whatever reason. It replaces a lost unit by the groups that it knew there, vouches for a group whose
 * members it has accounted for, and otherwise {@linkplain LossProbe probes} the nodes that it knew.
 */
final class LostGroupResolver {
    private static final int FORMER_MAX = 16;
    private static final int UNLISTED_MAX = 128;
    /** Stale directories list an abandoned unit for as long as the partitions that caused its end. */
    private static final long SEPARATED_SLACK_MILLIS = 600_000;

    private final AgentContext local;
    private final LocalGroups groups;
    /** The groups and units of this agent that were split, merged or dropped. */
    private final RecentGroups<Boolean> dissolved = new RecentGroups<>(FORMER_MAX);

    private final RecentGroups<FormerGroup> rosters = new RecentGroups<>(FORMER_MAX);
    private final RecentGroups<FormerUnit> directories = new RecentGroups<>(FORMER_MAX);
    private final RecentGroups<Descriptor> unlisted = new RecentGroups<>(UNLISTED_MAX);
    private final Map<Long, LossProbe> probes = new LinkedHashMap<>(0);

    final PendingMerges merges;

    /** @param nonVoters the ephemeral members that this agent still saw, and that so did not stay with the voters */
    private record FormerGroup(long leftMillis, Configuration voters, long nonVoters) {}

    private record FormerUnit(long leftMillis, Directory groups) {}

    LostGroupResolver(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
        this.merges = new PendingMerges(local, groups);
    }

    void dissolved(long group) {
        dissolved.put(group, true);
    }

    boolean isDissolved(long group) {
        return dissolved.get(group) != null;
    }

    /** Remembers a level-0 group that this agent leaves. */
    void remember(LocalGroup group) {
        rosters.put(
                group.group(),
                new FormerGroup(
                        local.wallMillis(),
                        group.election().configuration(),
                        group.nonVoters().count()));
    }

    void remember(Directory directory) {
        directories.put(directory.unit(), new FormerUnit(local.wallMillis(), directory));
    }

    void remember(Descriptor group) {
        unlisted.put(group.group(), group);
    }

    /** Runs once per report interval, while this agent reaches the top. */
    void tick(LostGroups losses) {
        Arrays.stream(rosters.groups()).filter(losses::isGone).forEach(this::dismissVoters);
        probes.keySet().removeIf(group -> !losses.isLost(group));
        for (Loss loss : losses.stream().toList()) {
            if (!groups.tree().isInChain(loss.group()) && accountsFor(loss, losses)) {
                losses.merge(loss.found());
            }
        }
    }

    /** Forgetting a group also forgets the members that this agent has listed as dead for it. */
    private void dismissVoters(long group) {
        FormerGroup former = Objects.requireNonNull(rosters.get(group));
        deadVoters(former).forEach(member -> local.claim(member.with(Status.LEFT)));
        rosters.put(group, new FormerGroup(former.leftMillis, Configuration.NONE, 0));
    }

    /** The leader that a record names knows at least as much as the record's writer, however long ago that was. */
    private boolean accountsFor(Loss loss, LostGroups losses) {
        boolean ended = isDissolved(loss.group());
        boolean named = loss.wasLedBy(local.id());
        FormerUnit unit = directories.get(loss.group());
        if (unit != null && (ended || named || isCurrent(unit.leftMillis, loss))) {
            replace(loss, unit, losses);
            return true;
        }
        FormerGroup former = rosters.get(loss.group());
        boolean member = former != null && former.voters.members().size() > 0 && isCurrent(former.leftMillis, loss);
        if (!ended && !named && !member) {
            return probe(loss);
        }
        AwaitedMembers.of(local).onGroupLost();
        return !groups.isAccounting()
                && !groups.mayBeDetached()
                && AwaitedMembers.list(local).isEmpty()
                && (ended || former == null || !mayRun(former, loss));
    }

    /**
     * Returns whether the dead voters could still be running the group behind a partition, so that it is not found. The
     * side that kept the top cannot tell a partition from a mass failure, which must not leave answers partial. For a
     * silent group, a quorum of dead voters is therefore not enough.
     */
    private boolean mayRun(FormerGroup group, Loss loss) {
        long away = deadVoters(group).count();
        return away > 0
                && away >= group.voters.quorum()
                && (loss.state() == Loss.State.SEPARATED
                        || 3 * away > 2 * (group.voters.members().size() + group.nonVoters));
    }

    private Stream<Member> deadVoters(FormerGroup group) {
        return Arrays.stream(group.voters.members().toArray())
                .boxed()
                .flatMap(id -> Stream.ofNullable(local.roster().find(id)))
                .filter(Member::isAbsent);
    }

    /**
     * Returns whether what this agent knew at some time still held at a loss. A group that falls silent much later was
     * reporting meanwhile, with other members. The slack allows for the parent to elect a leader first.
     */
    private boolean isCurrent(long knownMillis, Loss loss) {
        FormationSettings settings = groups.settings().formation();
        long slackMillis = loss.state() == Loss.State.SILENT
                ? 2 * (settings.vanishedNanos() + settings.orphanNanos()) / NANOS_PER_MILLI
                : SEPARATED_SLACK_MILLIS;
        return loss.atMillis() <= knownMillis + slackMillis;
    }

    /** All agents write the same records, so that a group that has been found since stays found. */
    private static void replace(Loss loss, FormerUnit unit, LostGroups losses) {

        for (int i = 0; i < unit.groups.size(); i++) {
            Descriptor group = unit.groups.at(i);
            if (!losses.isGone(group.group()) && !group.isEphemeral()) {
                losses.merge(new Loss(group.group(), loss.state(), loss.atMillis(), group.node(0)));
            }
        }
    }

    private boolean probe(Loss loss) {
        LossProbe probe = probes.get(loss.group());
        Descriptor known = probe == null ? descriptor(loss.group()) : null;
        if (known != null && !known.nodes().isEmpty()) {
            probe = new LossProbe(local, groups, known);
            probes.put(loss.group(), probe);
        }
        return probe != null && probe.tick();
    }

    /** Returns the latest descriptor that this agent has of a group outside its view. */
    @Nullable
    Descriptor descriptor(long group) {
        Descriptor latest = unlisted.get(group);
        for (long unit : directories.groups()) {
            FormerUnit former = directories.get(unit);
            Descriptor listed = former == null ? null : former.groups.find(group);
            latest = listed != null && (latest == null || listed.isAfter(latest)) ? listed : latest;
        }
        return latest;
    }

    /**
     * Handles the response of an agent whose chain has the same top as this agent's.
     *
     * @param reachesTop whether that agent reaches the top's leader
     */
    void onResponse(long from, Address address, boolean reachesTop) {
        probes.values().forEach(probe -> probe.onResponse(from, address, reachesTop));
        if (reachesTop) {
            merges.onResponse(from);
        }
    }

    /** Remembers the directories and groups that a new view of the tree lacks. */
    static void onChange(LocalGroups groups, KnownTree before, KnownTree after) {
        for (Directory known : before.directories()) {
            Directory next = after.directory(known.level());
            if (next == null || next.unit() != known.unit() || (isOfChain(known, before) && !isOfChain(known, after))) {
                if (known.size() > 0) { // empty if this agent never reached the unit
                    groups.absences().resolver().remember(known);
                }
            } else if (next.digest() != known.digest()) {
                for (int i = 0; i < known.size(); i++) {
                    if (next.indexOf(known.at(i).group()) < 0) {
                        groups.absences().resolver().remember(known.at(i));
                    }
                }
            }
        }
    }

    private static boolean isOfChain(Directory directory, KnownTree tree) {
        Descriptor unit = tree.unit(directory.level());
        return unit != null && unit.group() == directory.unit();
    }
}
