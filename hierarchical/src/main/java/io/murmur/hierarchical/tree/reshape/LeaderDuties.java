package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LeaderChecks;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.report.LeaderDirectory;
import io.murmur.hierarchical.tree.report.MemberReports;
import io.murmur.hierarchical.tree.report.Summaries;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A leader's periodic maintenance. It publishes the group's descriptor, joins the parent unit, and splits a group that
 * is too large. A unit's leader also expires silent groups and merges small ones.
 */
public final class LeaderDuties {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final LeaderDirectory leaderDirectory;
    private final Summaries summaries;
    private final ReshapeOrders orders;

    /** Since when a merge has been postponed in the unit at each level, or 0. */
    private final long[] postponedNanos = new long[Descriptor.LEVEL_MAX + 1];

    /** Since when the unit at each level has had a group that is too small, or 0. */
    private final long[] undersizedNanos = new long[Descriptor.LEVEL_MAX + 1];

    private record Sized(Descriptor group, int size) {}

    public LeaderDuties(
            AgentContext local,
            HierarchySettings settings,
            LocalGroups groups,
            LeaderDirectory leaderDirectory,
            Summaries summaries,
            ReshapeOrders orders) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.leaderDirectory = leaderDirectory;
        this.summaries = summaries;
        this.orders = orders;
    }

    /** Runs one tick for a group or unit that this agent leads. */
    public void lead(LocalGroup membership) {
        assert membership.leads() : "a follower maintains its group";
        int level = membership.level();
        leaderDirectory.describe(membership, summaries);
        if (level > 0) {
            expireSilentGroups(level);
            expireSibling(membership);
        }
        if (level == 1) {
            groups.absences().merges().tick(late -> summaries.reports(1).merge(late, local.nowNanos()));
        }
        Descriptor above = groups.tree().unit(level + 1);
        LocalGroup up = groups.at(level + 1);
        if (above != null && (up == null || up.group() != above.group())) {
            groups.enterUnit(level + 1, above.group(), 0, founding(above));
        } else if (above != null && up != null) {
            up.reinstate();
        }
        if (membership.holdsLease()) {
            reshape(membership);
        }
    }

    private void expireSilentGroups(int level) {
        for (long group : summaries.expire(level)) {
            Directory directory = groups.tree().directory(level);
            Descriptor listed = directory == null ? null : directory.find(group);
            if (summaries.merged(level, group)) {
                leaderDirectory.remove(level, group);
            } else if (listed != null && listed.isEphemeral()) {
                // answers are partial until its survivors have joined other groups
                summaries
                        .reports(level)
                        .end(group, local.nowNanos() + settings.formation().giveUpNanos());
                leaderDirectory.remove(level, group);
            } else {
                leaderDirectory.markMissing(level, group);
            }
            local.observe(new TreeEvent.Vanished(level, group));
        }
        leaderDirectory.forgetMissing(level);
    }

    /**
     * Records a split unit as lost if its other half has never reported, so that its members account for its groups.
     * The parent cannot notice, because this half has replaced the unit in its directory. If the parent has changed
     * since the split, the other half may be listed elsewhere.
     */
    private void expireSibling(LocalGroup half) {
        if (!half.expireSibling(settings.formation().orphanNanos())) {
            return;
        }
        Directory parent = groups.tree().directory(half.level() + 1);
        if (parent != null && parent.find(half.group()) != null && orders.wasSplitIn(half.replaced(), parent.unit())) {
            groups.absences().losses().record(new Loss(half.replaced(), Loss.State.SILENT, local.wallMillis(), null));
        }
    }

    /** Splits or merges. A unit counts only the groups that have just reported, because the others may have moved. */
    private void reshape(LocalGroup membership) {
        int level = membership.level();
        int size = level == 0 ? groups.countedSize() : summaries.countReporting(level);
        if (size > settings.formation().groupMax()) {
            orders.split(membership);
        } else if (level > 0) {
            mergeSmallest(membership);
        }
    }

    /** Returns a unit's initial configuration. In a preformed tree, all group leaders found the unit together. */
    private Configuration founding(Descriptor unit) {
        Directory directory = groups.tree().directory(unit.level());
        boolean founder = groups.isPreformed() && directory != null && directory.isLedBy(local.id());
        return founder ? founding(unit, groups.members(unit.level())) : Configuration.NONE;
    }

    /**
     * Returns the bootstrap configuration of a preformed group. The descriptor's first node is the initial candidate.
     */
    public static Configuration founding(Descriptor group, Ids members) {
        Contact first = group.node(0);
        return Configuration.founding(members, first == null ? HardState.NO_MEMBER : first.id());
    }

    /**
     * If the unit's smallest group is too small, merges it into the nearest group with enough capacity. At most one
     * merge per tick.
     */
    private void mergeSmallest(LocalGroup membership) {
        List<Sized> sized = sized(membership.level());
        Sized smallest =
                sized.stream().min(Comparator.comparingInt(Sized::size)).orElse(null);
        if (smallest == null || smallest.size() >= settings.formation().groupMin()) {
            postponedNanos[membership.level()] = 0;
            undersizedNanos[membership.level()] = 0;
            return;
        }
        if (!staysUndersized(membership.level())) {
            return;
        }
        int sizeMax = settings.formation().groupMax() - smallest.size();
        sized.stream()
                .filter(other -> !other.equals(smallest) && other.size() <= sizeMax && mayAbsorb(other))
                .max(Comparator.<Sized>comparingInt(other -> sharedLabels(smallest, other))
                        .thenComparingInt(other -> -other.size()))
                .ifPresent(other -> merge(membership, smallest.group(), other.group()));
    }

    /**
     * A group is briefly too small while its members restart, and a merge would mix its entries with another group's.
     * The unit has one timer, so a second small group is merged without a further wait.
     */
    private boolean staysUndersized(int level) {
        if (undersizedNanos[level] == 0) {
            undersizedNanos[level] = local.nowNanos();
        }
        return local.nowNanos() - undersizedNanos[level] >= settings.formation().vanishedNanos();
    }

    private static int sharedLabels(Sized one, Sized other) {
        return one.group().zone().shared(other.group().zone());
    }

    /** Returns the groups of the unit whose size is known. */
    private List<Sized> sized(int level) {
        List<Sized> sized = new ArrayList<>();
        Directory directory = groups.tree().directory(level);
        MemberReports reports = summaries.reports(level);
        for (int i = 0; directory != null && i < directory.size(); i++) {
            Descriptor group = directory.at(i);
            if (isOwn(group)) {
                sized.add(new Sized(group, groups.size(level - 1)));
            } else if (reports.knows(group.group())) {
                sized.add(new Sized(group, members(group, reports)));
            }
        }
        return sized;
    }

    /**
     * Returns the number of members of another group. A report counts level-0 groups, which in a unit of level 2 or
     * higher is only an upper bound. The descriptor is exact while it has room for all members.
     */
    private int members(Descriptor group, MemberReports reports) {
        boolean listsAll =
                group.level() >= 2 && group.nodes().size() < settings.spread().starters();
        return listsAll ? group.nodes().size() : reports.size(group);
    }

    /** Returns whether a majority of a group's nodes confirm it, so that no group is merged into a fictitious one. */
    private boolean isConfirmed(Descriptor group) {
        if (!local.host().provesSenders() || isOwn(group)) {
            return true;
        }
        List<Contact> nodes =
                group.nodes().stream().limit(LeaderChecks.WITNESSES_MAX).toList();
        return !nodes.isEmpty()
                && groups.leaderChecks()
                        .confirms(
                                new LeaderChecks.Claim(nodes.getFirst().id(), group, null),
                                nodes,
                                nodes.size() / 2 + 1);
    }

    /** If senders are proven, excludes a group that lists too few nodes for its size, or that they did not confirm. */
    private boolean mayAbsorb(Sized other) {
        Descriptor group = other.group();
        if (!local.host().provesSenders() || isOwn(group)) {
            return true;
        }
        int expected = Math.min(other.size(), Math.min(settings.spread().copies(), Descriptor.BRIEF_NODES));
        Contact leader = group.node(0);
        return leader != null
                && group.nodes().size() >= expected
                && (!groups.leaderChecks().isOverdue(leader.id()) || isConfirmed(group));
    }

    private boolean isOwn(Descriptor group) {
        Descriptor own = groups.tree().unit(group.level());
        return own != null && own.group() == group.group();
    }

    /**
     * Returns whether to postpone a merge that would cost the unit its quorum. Meanwhile its seats are filled, or a
     * restarting agent returns. The wait is bounded, because neither may happen.
     */
    private boolean postpones(int level, boolean costsQuorum) {
        long sinceNanos = postponedNanos[level] == 0 ? local.nowNanos() : postponedNanos[level];
        boolean postpones = costsQuorum
                && local.nowNanos() - sinceNanos < settings.formation().refoundNanos();
        postponedNanos[level] = postpones ? sinceNanos : 0;
        return postpones;
    }

    private boolean costsQuorum(LocalGroup unit, Descriptor dissolving) {
        Configuration voters = unit.election().configuration();
        long staying = Arrays.stream(voters.members().toArray())
                .filter(voter -> voter == local.id() || unit.election().isResponsive(local.nowNanos(), voter))
                .filter(voter -> stays(voter, dissolving))
                .count();
        return staying < voters.quorum();
    }

    /** Returns whether a voter is a node of a group that remains. Any other may be leaving, or about to move. */
    private boolean stays(long voter, Descriptor dissolving) {
        int level = dissolving.level() + 1;
        Directory directory = groups.tree().directory(level);
        Stream<Descriptor> listed = directory == null
                ? Stream.empty()
                : IntStream.range(0, directory.size()).mapToObj(directory::at);
        return Stream.concat(groups.tree().chain().stream().limit(level), listed)
                .anyMatch(group -> group.group() != dissolving.group() && group.numberOf(voter) >= 0);
    }

    /**
     * Orders one group to merge into the other. This agent's own group is always the survivor, so that the unit keeps
     * its leader. Otherwise a lasting group survives an ephemeral one.
     */
    private void merge(LocalGroup membership, Descriptor smallest, Descriptor other) {
        boolean survives = isOwn(smallest) || (other.isEphemeral() && !smallest.isEphemeral() && !isOwn(other));
        Descriptor dissolving = survives ? other : smallest;
        Descriptor into = survives ? smallest : other;
        assert membership.holdsLease() : "orders a merge without a lease";
        assert !isOwn(dissolving) && dissolving.group() != into.group() : "dissolves its own group, or the survivor";
        Contact leader = dissolving.node(0);
        boolean costsQuorum = costsQuorum(membership, dissolving);
        if (leader != null && !postpones(membership.level(), costsQuorum) && isConfirmed(into)) {
            TreeMessage order = new TreeMessage.Merge(
                    dissolving.group(), membership.election().term(), into, null);
            local.send(leader.address(), TreeCodec.wrap(order));
            summaries.reports(membership.level()).merge(dissolving.group(), local.nowNanos());
            leaderDirectory.remove(membership.level(), dissolving.group());
            groups.absences().merges().add(dissolving);
            if (costsQuorum && membership.level() == groups.tree().top() && groups.size(membership.level()) == 1) {
                groups.dropTop(); // it could not keep its lease until a single group is dropped
            }
        }
    }
}
