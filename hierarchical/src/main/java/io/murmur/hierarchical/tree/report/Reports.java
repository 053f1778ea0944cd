package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.KnownTerm;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeDigest;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives the periodic reports of members to their leaders. A leader reports to the parent unit on behalf of
 * its group. A report gets a response only if the member's view of the tree differs from the leader's. Heartbeats carry
 * the digest of that view, so a member that has it, and has nothing new to report, can skip most reports.
 */
public final class Reports {
    private static final long NEVER = Long.MIN_VALUE;

    /** Load is compared in steps of this many thousandths, so that a small change causes no report. */
    private static final int LOAD_STEP = 50;

    private final AgentContext local;
    private final LocalGroups groups;
    private final ReportAcks acks;
    private final ReportSchedule schedule = new ReportSchedule();

    /** Null until this agent leads a group, or its view of the tree needs an update. */
    private @Nullable DirectorySync sync;

    /** Null until this agent leads a group or answers for one. */
    private @Nullable Summaries summaries;
    /** The highest level with a reachable leader, or -1. */
    private byte reach = -1;
    /** Whether the top leader considers every agent reachable. */
    private boolean whole;
    /** When an agent was last unreachable. Used only by the top leader. */
    private long absentNanos = NEVER;

    public Reports(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
        this.acks = new ReportAcks(local, groups);
    }

    public ReportAcks acks() {
        return acks;
    }

    public DirectorySync directories() {
        if (sync == null) {
            sync = new DirectorySync(local, groups, groups.settings());
        }
        return sync;
    }

    public Summaries summaries() {
        if (summaries == null) {
            summaries = new Summaries(local, groups, groups.settings());
        }
        return summaries;
    }

    /** Drops the reports that no longer count. Runs once per report interval. */
    public void tick() {
        if (summaries != null) {
            summaries.tick();
        }
    }

    /**
     * Publishes a leader's view in its heartbeats, and lets a follower that receives them rely on the leader's probes.
     * Runs after each report.
     */
    public void updateDigest() {
        LocalGroup group = groups.at(0);
        if (group != null && group.leads()) {
            // Heartbeats monitor only the voters. If the followers relied on the leader although the group has other
            // members, nobody would notice when one of those fails.
            boolean monitors = local.roster().live()
                    <= group.election().configuration().members().size();
            boolean complete = monitors && !directories().leaderDirectory().hasNewLosses();
            group.digest(complete ? TreeDigest.of(groups.tree().chainDigest(0, reach, whole)) : TreeDigest.NONE);
        }
        local.monitored(group != null && !group.leads() && group.digest() != TreeDigest.NONE);
    }

    /** Returns the highest level with a reachable leader, or -1. */
    public int reach() {
        return reach;
    }

    /**
     * Returns whether every agent is reachable. The top leader decides this, and responses to reports carry it down. An
     * agent that is cut off returns false, because its copy may be out of date.
     */
    public boolean isWhole() {
        return whole && reach >= groups.tree().top();
    }

    /** See {@link Summaries#connectedNanos}. */
    public long connectedNanos() {
        return summaries == null ? 0 : summaries.connectedNanos();
    }

    /**
     * Records that this agent leads every group up to a level. The top leader declares the swarm whole only after a
     * hold-down period. Otherwise the flag would flap while the tree grows, or while a new leader learns of its groups.
     */
    public void leadsUpTo(int level) {
        reach = (byte) level;
        LocalGroup membership = groups.at(level);
        boolean acts = membership != null
                && membership.holdsLease()
                && level == groups.tree().top();
        if (!acts || absentNanos == NEVER || summaries().of(level).absent()) {
            absentNanos = local.nowNanos();
        }
        whole = local.nowNanos() - absentNanos >= groups.settings().formation().holdDownNanos();
        if (acts) {
            summaries().observeAbsences(level);
        }
    }

    /**
     * Extends the reach to the new top if the former top has just split. The former top's leader founds and leads the
     * new one, so that is reachable too.
     */
    public void extendReach(int formerTop) {
        if (reach >= formerTop && groups.tree().top() > formerTop) {
            reach = (byte) groups.tree().top();
        }
    }

    /**
     * Assumes a tree at rest: every leader has been reachable for the hold-down period, and this agent's leader has its
     * report.
     */
    public void assumeWhole() {
        reach = (byte) groups.tree().top();
        whole = true;
        absentNanos = local.nowNanos() - groups.settings().formation().holdDownNanos();
        schedule.assumeReported(local.id());
        LocalGroup group = groups.at(0);
        if (group != null) {
            group.digest(TreeDigest.of(groups.tree().chainDigest(0, reach, whole)));
        }
        updateDigest();
    }

    /** Reports to the leader of a group. */
    public void report(LocalGroup membership) {
        Contact leader = leader(membership);
        if (leader == null) {
            reach = membership.isSettling() ? reach : (byte) (membership.level() - 1);
            absentNanos = local.nowNanos();
            return;
        }
        absentNanos = local.nowNanos();
        reach = (byte) cappedReach(membership, Math.max(reach, membership.level()));
        Summary summary = membership.level() == 0
                ? Summaries.own(local, groups)
                : summaries().of(membership.level() - 1).plusMissing(groups.mayBeCountedTwice() ? 1 : 0);
        keepDirectories(groups.tree().replicatedLevel(membership.level(), local.id()));
        long chain = groups.tree().chainDigest(membership.level(), reach, whole);
        if (membership.level() == 0 && isRedundant(membership, leader, summary, chain)) {
            return;
        }
        TreeMessage.Report report = new TreeMessage.Report(
                membership.level(),
                membership.group(),
                replaced(membership.level()),
                membership.level() == 0 ? null : groups.tree().unit(membership.level() - 1),
                summary,
                chain,
                groups.tree().replicatedDigest(membership.level(), local.id()));
        DatagramWriter datagram = local.open(leader.address());
        acks.annotate(membership, leader.id(), datagram);
        groups.reportedTo(leader.id());
        TreeCodec.append(report, datagram);
        local.send(leader.address(), datagram);
    }

    /**
     * Drops the directories above a level, except those of units in which this agent still votes. A retired member may
     * be elected. It then needs the directory to find a successor, and the unit's members replicate it.
     */
    private void keepDirectories(int replicated) {
        int kept = replicated;
        for (int level = 1; level <= groups.highest(); level++) {
            LocalGroup unit = groups.at(level);
            if (unit != null && unit.isRetired()) {
                kept = Math.max(kept, level);
                if (unit.leads() && groups.tree().directory(level) == null) {
                    groups.tree(groups.tree().with(Directory.empty(unit.group(), level)));
                }
            }
        }
        groups.tree(groups.tree().knowing(kept));
    }

    /**
     * Returns whether a report can be skipped, because it would tell the leader nothing new. A node of the group always
     * reports, because only its reports show which directories it lacks.
     */
    private boolean isRedundant(LocalGroup membership, Contact leader, Summary own, long chain) {
        long state =
                SplitMix64.mix(own.root(), leader.id(), membership.election().term());
        long status = SplitMix64.mix(local.self().incarnation(), own.loads() / LOAD_STEP, own.absent() ? 1 : 0);
        return !schedule.isDue(Long.hashCode(state ^ status))
                && membership.digest() == TreeDigest.of(chain)
                && groups.tree().replicatedLevel(0, local.id()) == 0
                && !groups.hasLostGroups() // only a member that reports learns at once that one is found
                && acks.isAnswered();
    }

    /** Returns the predecessor of the group that this agent leads below a level, or 0. */
    private long replaced(int level) {
        LocalGroup led = groups.at(level - 1);
        return led == null ? 0 : led.replaced();
    }

    /**
     * Caps the reach below a leaderless group. Otherwise members could repeat a stale reach to each other indefinitely.
     * A split keeps the reach, because its order came from an acting leader.
     */
    private static int cappedReach(LocalGroup membership, int reach) {
        return membership.isLed() || membership.isSettling() ? reach : Math.min(reach, membership.level() - 1);
    }

    /**
     * Returns the agent to report to, normally a recently seen leader. Without one, a voter first waits for the
     * election. Other members try a node or a peer, because the group may have elected a leader without them, or been
     * dissolved.
     */
    private @Nullable Contact leader(LocalGroup membership) {
        Contact leader = membership.leader();
        boolean late =
                membership.leaderlessNanos() > 2 * groups.settings().formation().reportNanos();
        // A member that returns to a unit has an old configuration, and has probably been removed. If it waited for an
        // election as a voter does, its group would time out at the unit's leader.
        boolean returns = membership.level() > 0
                && membership.election().term() > 0
                && membership.election().lastLeader() == HardState.NO_MEMBER;
        if (!late && (leader != null || (membership.election().votes() && !returns))) {
            return leader;
        }
        Contact named = named(membership.level(), late);
        Member peer = named == null && membership.level() == 0 ? peer(late) : null;
        Contact chosen = peer == null ? named : new Contact(peer.id(), peer.address());
        return chosen == null || chosen.id() == local.id() ? null : chosen;
    }

    /**
     * Picks a peer to report to. An ephemeral member first tries the registrar, because the other members may not list
     * it yet, and would reject its report.
     */
    private @Nullable Member peer(boolean late) {
        return !late && local.isEphemeral() && local.roster().isMixed()
                ? local.roster().firstLasting()
                : local.randomPeer();
    }

    /**
     * Picks a node from a group's descriptor. Picks the leader if a response since the last report confirmed that the
     * group has one. Otherwise the descriptor may be stale: picks the leader or a random node with equal probability,
     * and always a random node once {@code late}.
     */
    private @Nullable Contact named(int level, boolean late) {
        Descriptor group = groups.tree().unit(level);
        List<Contact> nodes = group == null ? List.of() : group.nodes();
        boolean first = reach >= level || (!late && local.random().nextInt(2) == 0);
        return nodes.isEmpty() ? null : nodes.get(first ? 0 : local.random().nextInt(nodes.size()));
    }

    /**
     * Handles a member's report and responds to it. Returns why it is rejected, or null.
     *
     * @param membership this agent's membership of the report's group, or null if it has none
     */
    public TreeEvent.@Nullable Reason receive(
            @Nullable LocalGroup membership, TreeMessage.Report report, long from, Reply reply) {
        TreeEvent.Reason rejection = validate(membership, report, from);
        if (membership == null || rejection != null) {
            return rejection;
        }
        if (membership.leads()) {
            record(report, from);
        }
        Member member =
                report.self() == null && !groups.counts(from) ? local.roster().find(from) : null;
        if (member != null && member.address().equals(reply.to())) {
            // Only a report from the listed address proves a member. Any other member must first respond there.
            groups.heardFrom(from, report.group());
        }
        if (membership.isRetired()) {
            directories().leaderDirectory().nameLeader(membership);
        }
        directories().leaderDirectory().respond(membership, report, from, cappedReach(membership, reach), whole, reply);
        return null;
    }

    /** Records a valid report in a group that this agent leads, unless it has to be confirmed first. */
    public void record(TreeMessage.Report report, long from) {
        LocalGroup membership = groups.of(report.group());
        Descriptor self = report.self();
        ReportChecks checks = new ReportChecks(local, groups, summaries());
        if (membership == null || !membership.leads() || (self != null && !checks.accepts(report, self, from))) {
            return;
        }
        long crossedNanos = local.nowNanos() - groups.settings().formation().reportNanos();
        if (self != null && summaries().reports(report.level()).merged(self.group(), crossedNanos)) {
            // The group sent this report before it received the order to merge. Recording the report would count its
            // members twice.
            return;
        }
        Summary clamped = report.summary().clampedTo(local.wallMillis());
        summaries().reports(report.level()).report(self == null ? from : self.group(), clamped, local.nowNanos());
        if (self != null) {
            directories().leaderDirectory().list(report.level(), self, checks.replaced(report, from), summaries());
        }
    }

    /** Returns whether a valid report has taken effect, and does not wait for confirmation. */
    public boolean isListed(TreeMessage.Report report, long from) {
        Directory directory = groups.tree().directory(report.level());
        return report.self() == null || !local.host().provesSenders() || (directory != null && directory.isLedBy(from));
    }

    private TreeEvent.@Nullable Reason validate(@Nullable LocalGroup membership, TreeMessage.Report report, long from) {
        if (membership == null || membership.level() != report.level()) {
            return TreeEvent.Reason.FOREIGN_GROUP;
        }
        Descriptor self = report.self();
        boolean member = membership.level() == 0
                ? self == null && local.roster().find(from) != null
                : self != null && self.level() == membership.level() - 1 && self.numberOf(from) == 0;
        if (!member) {
            return TreeEvent.Reason.STRANGER;
        }
        Summary summary = report.summary();
        boolean alone = summary.live() == 1 && summary.groups() == 0 && summary.missing() == 0;
        boolean together = summary.live() >= summary.groups() && summary.groups() >= 1;
        return (membership.level() == 0 ? alone : together) ? null : TreeEvent.Reason.DOES_NOT_ADD_UP;
    }

    /** Applies a leader's update about the units above. */
    public void onAbove(TreeMessage.Above above, long from, Reply reply) {
        Descriptor before = groups.tree().unit(above.unit().level());
        if (directories().above(above, from, reply)) {
            reach = (byte) above.reach();
            whole = above.whole();
            Descriptor unit = above.unit();
            LocalGroup membership = groups.of(unit.group());
            if (membership != null && above.reach() >= unit.level()) {
                membership.confirmLeader();
            }
            if (membership != null && unit.level() > 0 && !membership.isLed() && hasNewLeader(before)) {
                groups.expedite();
            }
            if (unit.level() == above.height()) {
                new KnownTerm(local, groups).observe(SwarmTerm.of(unit));
            }
            updateDigest();
        }
    }

    private boolean hasNewLeader(@Nullable Descriptor before) {
        Descriptor now = before == null ? null : groups.tree().unit(before.level());
        return before != null && now != null && !Objects.equals(before.node(0), now.node(0));
    }
}
