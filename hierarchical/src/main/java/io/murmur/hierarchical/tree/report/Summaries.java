package io.murmur.hierarchical.tree.report;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.LostGroups;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.SendLimiter;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates members' reports: how many agents are below each group that this agent leads, and how many have the same
 * state. The roster and the directory decide which members count. A dead member's report is excluded, and a silent
 * member's report makes the aggregate older.
 */
public final class Summaries {
    /** A group is responsive if it reported within this many intervals, which tolerates one lost report. */
    private static final int LATE_REPORTS = 2;

    private final AgentContext local;
    private final LocalGroups groups;
    private final HierarchySettings settings;
    /** The reports for each level that this agent leads. */
    private List<MemberReports> byLevel = List.of();

    /** Null until this agent leads the swarm. */
    private @Nullable LongAbsences absences;

    public Summaries(AgentContext local, LocalGroups groups, HierarchySettings settings) {
        this.local = local;
        this.groups = groups;
        this.settings = settings;
    }

    /** Returns the reports received at a level. */
    public MemberReports reports(int level) {
        if (byLevel.isEmpty()) {
            byLevel = new ArrayList<>(1);
        }
        while (byLevel.size() <= level) {
            byLevel.add(new MemberReports());
        }
        return byLevel.get(level);
    }

    /** Returns the summary of this agent alone. */
    static Summary own(AgentContext local, LocalGroups groups) {
        long root = local.root(Scope.SWARM).prefix();
        int load = Summary.LOAD_MAX * local.limiter().load() / SendLimiter.LOAD_MAX;
        return new Summary(1, 0, 0, root, 1, load, local.wallMillis(), groups.hasMissing());
    }

    /** Returns whether this agent's group at a level has split, and the other half is not listed yet. */
    public boolean awaitsSibling(int level) {
        LocalGroup membership = groups.at(level);
        return membership != null
                && membership.awaitsSibling(settings.formation().orphanNanos());
    }

    /** Returns the summary of all agents below the group that this agent leads at a level. */
    public Summary of(int level) {
        Summary summary = (level == 0 ? group() : unit(level)).plusMissing(awaitsSibling(level) ? 1 : 0);
        LostGroups losses = groups.losses();
        if (losses == null || level != groups.tree().top()) {
            return summary;
        }
        int uncertain =
                losses.countUncertain(local.wallMillis() - settings.formation().holdDownNanos() / NANOS_PER_MILLI);
        int missing = Math.max(uncertain, groups.absences().isReuniting() ? 1 : 0);
        return summary.plusMissing(Math.max(0, missing - summary.missing()));
    }

    /**
     * Summarises the level-0 group. The live count comes from the roster; a member that has not reported does not count
     * as a holder.
     */
    private Summary group() {
        Summary own = own(local, groups);
        Summary reported =
                reports(0).sum(own, id -> id != local.id() && local.roster().isLive(id));
        int live = local.roster().live();
        // A member that reports an absence although no group is lost still awaits some agent. That counts as a missing
        // group, so that the count is partial.
        int unlisted = reported.absent() && !groups.hasLostGroups() ? 1 : 0;
        return new Summary(
                live,
                1,
                unlisted,
                own.root(),
                Math.min(live, reported.holders()),
                Math.min(Summary.LOAD_MAX * live, reported.loads()), // a leader that is leaving is not live
                reported.asOfMillis(),
                reported.absent() || local.roster().dead() > 0);
    }

    /**
     * Summarises a unit. These count as missing: listed groups without a report, groups that have just been ordered to
     * merge, and voters beyond the number of listed groups. Such voters may lead groups that a new leader has yet to
     * learn of.
     */
    private Summary unit(int level) {
        Directory directory = groups.tree().directory(level);
        Descriptor below = groups.tree().unit(level - 1);
        long own = below == null ? 0 : below.group();
        MemberReports reports = reports(level);
        int known = 1;
        int listed = 1;
        for (int i = 0; directory != null && i < directory.size(); i++) {
            long group = directory.at(i).group();
            listed += group == own ? 0 : 1;
            known += group == own || !reports.knows(group) ? 0 : 1;
        }
        LocalGroup membership = groups.at(level);
        int voters = membership == null ? 0 : membership.impliedMembers();
        int moving = reports.countMerged(local.nowNanos() - settings.formation().transitNanos());
        Summary first = reports.hasMoving(local.nowNanos()) ? of(level - 1).plusEphemeral() : of(level - 1);
        return reports.sum(first, group -> group != own && directory != null && directory.find(group) != null)
                .plusMissing(Math.max(0, Math.max(listed, voters) - known) + vanished(directory) + moving)
                .absentWith(directory != null && !directory.absent().isEmpty());
    }

    /** Records which groups report an absence. Runs in each tick of the top leader. */
    void observeAbsences(int top) {
        if (absences == null) {
            FormationSettings formation = settings.formation();
            absences = new LongAbsences(formation.orphanNanos() + formation.transitNanos(), local.nowNanos());
        }
        // The id 0, which no group has, stands for the absences that this agent knows of itself.
        boolean own = groups.hasLostGroups() || local.roster().dead() > 0;
        LongStream absent = LongStream.concat(
                own ? LongStream.of(0) : LongStream.empty(),
                of(Math.max(0, top - 1)).absent() ? LongStream.of(local.group()) : LongStream.empty());
        absences.observe(
                top == 0 ? absent : LongStream.concat(absent, reports(top).absent()), local.nowNanos());
    }

    /** Returns for how long this agent has led the swarm without a long absence. */
    long connectedNanos() {
        return absences == null ? 0 : local.nowNanos() - absences.lastNanos(local.nowNanos());
    }

    /** Returns whether a group of a unit has reported recently. */
    public boolean isReporting(int level, long group) {
        return reports(level)
                .reportedSince(
                        group,
                        local.nowNanos() - LATE_REPORTS * settings.formation().reportNanos());
    }

    /** Counts the groups of a unit that have reported recently, including this agent's own. */
    public int countReporting(int level) {
        Directory directory = groups.tree().directory(level);
        int heard = 1;
        for (int i = 0; directory != null && i < directory.size(); i++) {
            heard += isReporting(level, directory.at(i).group()) ? 1 : 0;
        }
        return heard;
    }

    /** Counts the groups that were lost recently enough to count as missing. */
    private int vanished(@Nullable Directory directory) {
        long sinceMillis = local.wallMillis() - settings.formation().holdDownNanos() / NANOS_PER_MILLI;
        return directory == null
                ? 0
                : (int) directory.absent().stream()
                        .filter(missing -> missing.sinceMillis() >= sinceMillis)
                        .count();
    }

    /** Removes and returns the groups of a unit whose reports have timed out. */
    public List<Long> expire(int level) {
        Directory directory = groups.tree().directory(level);
        Descriptor below = groups.tree().unit(level - 1);
        MemberReports reports = reports(level);
        long now = local.nowNanos();
        if (directory != null) {
            reports.expect(directory, now);
        }
        if (below != null) {
            reports.forget(below.group());
        }
        return reports.expire(now - settings.formation().vanishedNanos() - local.patienceNanos());
    }

    /** Returns whether a group was recently ordered to merge, which explains its silence. */
    public boolean merged(int level, long group) {
        return reports(level)
                .merged(group, local.nowNanos() - settings.formation().holdDownNanos());
    }

    /** Drops the reports for groups that this agent does not lead, and from members that are not live. */
    public void tick() {
        for (int level = 0; level < byLevel.size(); level++) {
            LocalGroup membership = groups.at(level);
            if (membership == null || !membership.leads()) {
                byLevel.get(level).clear();
            } else if (level == 0) {
                byLevel.get(0).retain(local.roster()::isLive);
                confirmSkipped(membership);
            }
        }
    }

    /**
     * Treats the last report of each member that acknowledges heartbeats as current, because the member would have
     * reported a change. Skipped reports would otherwise make the summary look old.
     */
    private void confirmSkipped(LocalGroup group) {
        long reportNanos = settings.formation().reportNanos();
        byLevel.getFirst()
                .confirm(
                        member -> group.election().isResponsive(local.nowNanos(), member),
                        local.nowNanos() - (ReportSchedule.INTERVALS_MAX + LATE_REPORTS) * reportNanos,
                        local.wallMillis() - reportNanos / NANOS_PER_MILLI);
    }
}
