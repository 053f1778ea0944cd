package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.query.facts.FactIndex;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.report.DirectorySync;
import io.murmur.hierarchical.tree.report.Summaries;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramWriter;
import org.jspecify.annotations.Nullable;

/**
 * The agent in which a gather runs.
 *
 * @param summaries the reports that the agent has received as a leader
 */
public record GatherContext(
        AgentContext local,
        HierarchySettings settings,
        LocalGroups groups,
        FactIndex facts,
        Summaries summaries,
        DirectorySync directories) {
    /** A new group needs this many report intervals until its roster is complete and its sibling is listed. */
    private static final int SETTLING_REPORTS = 2;

    /** The first members leave a leaderless group after a third of the orphan timeout. */
    private static final int ORPHAN_DIVISOR = 4;

    /** Returns what the agent knows of its group. */
    public GroupState group() {
        return new GroupState(
                local.group(),
                local.roster(),
                facts.current(local.state()),
                local.state(),
                groups.tree().chain());
    }

    /**
     * Returns what the agent knows to be wrong with its list of the members, or groups, at a level. An answer must not
     * pass for complete while an agent may be in no roster, or a group in no directory or in two.
     */
    public Coverage gaps(int level) {
        LocalGroup membership = groups.at(level);
        boolean young = membership != null
                && membership.isYoungerThan(
                        SETTLING_REPORTS * settings.formation().reportNanos());
        boolean changing;
        if (level == 0) {
            // The members of a group that stays leaderless move to others, and are in no roster on the way.
            changing = membership == null
                    || local.isInputLate() // news of a move may be waiting behind this input
                    || groups.isAccounting()
                    || groups.mayBeAskedTwice()
                    || AwaitedMembers.hasUnlisted(local)
                    || (!membership.isLed() && !AwaitedMembers.list(local).isEmpty())
                    || (membership.leads() && summaries.of(0).missing() > groups.missing(0))
                    || (young && (membership.replaced() != 0 || !isOriginal()))
                    || membership.leaderlessNanos() > settings.formation().orphanNanos() / ORPHAN_DIVISOR;
        } else if (membership != null && membership.leads()) {
            changing =
                    (young && membership.replaced() != 0) || summaries.of(level).missing() > 0;
        } else {
            changing = young
                    || directories.mayLackGroups(level)
                    || groups.isCutOffFor(settings.formation().vanishedNanos()) // groups leave a leaderless unit
                    || (membership != null && mayLackGroups(membership));
        }
        changing |= summaries.awaitsSibling(level) || groups.mayLackUnitAbove(level);
        return new Coverage(0, 0, groups.missing(level), 0, changing);
    }

    /** A retired member's directory is not updated. A former leader may not have heard from all its voters yet. */
    private boolean mayLackGroups(LocalGroup unit) {
        return unit.isRetired() || (!unit.isLed() && unit.impliedMembers() > groups.size(unit.level()));
    }

    /** Returns whether the agent knew its whole group from the start. */
    private boolean isOriginal() {
        return groups.isPreformed() && local.self().plainIncarnation() == 0;
    }

    /** Sends a message, unless the send limit is reached. */
    boolean send(Address to, GatherMessage message) {
        return send(to, message, null);
    }

    /** Sends a message with its trace context, unless the send limit is reached. */
    boolean send(Address to, GatherMessage message, @Nullable RequestTrace trace) {
        if (!local.limiter().hasBudget()) {
            return false;
        }
        DatagramWriter datagram = local.open(to, Scope.SWARM);
        boolean written = datagram.extension(GatherCodec.write(message));
        if (trace != null) {
            trace.appendTo(datagram);
        }
        return written && local.send(to, datagram);
    }

    /** Returns when the send limit is next renewed. */
    long nextIntervalNanos() {
        return local.nowNanos() + local.limiter().remainingNanos();
    }
}
