package io.murmur.hierarchical.tree.legacy;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.Roles;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import org.jspecify.annotations.Nullable;

/**
 * Detects agents of releases 0.1 and 0.2. In a tree with both old and new agents, some old agent reports to a new one,
 * or some new agent to an old one. Both cases are recognised by a datagram that arrives, never by silence, so packet
 * loss causes no false positive:
 * <ul>
 * <li>A new member sends a {@link Hello} in the datagram of each report. A report without one is from an old agent.
 * <li>Until it knows its leader's release, a member also adds an Inquiry about group 0, which does not exist. A new
 *     leader responds with a Hello. An old one ignores the Hello, and responds with Left.
 * </ul>
 * An agent cannot change its release without a restart, so the result holds for the leader's term.
 */
public final class LegacyDetector {
    private static final long NO_GROUP = 0;

    private final AgentContext local;
    private final LocalGroups groups;

    /** The term of the agent that this one reports to. */
    private long term;

    private Release leaderRelease = Release.UNKNOWN;
    /** Null until there is any evidence of an old agent. */
    private @Nullable Findings findings;

    private enum Release {
        UNKNOWN,
        OLD,
        NEW
    }

    /** The state that an agent needs only in a swarm that has had old agents. */
    private static final class Findings {
        final Marker marker;
        /** The old agent that last reported to this one. */
        long reporter;

        /** Whether this agent's group has an old member, according to its leader. */
        boolean legacyMembers;

        long reporterUntilNanos = Long.MIN_VALUE;
        long membersUntilNanos = Long.MIN_VALUE;

        Findings(Marker marker) {
            this.marker = marker;
        }
    }

    public LegacyDetector(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
    }

    /** Restores the marker from the initial state. */
    public void start() {
        MarkerKey.restore(local, this::onEntryApplied);
    }

    public void onEntryApplied(Entry entry) {
        if (MarkerKey.OLD_RELEASE.matches(entry) && mayHaveOldAgents()) {
            findings().marker.update(entry);
        }
    }

    /** Where senders are proven, an old agent cannot be a member, so only a liar appears as one. */
    private boolean mayHaveOldAgents() {
        return !local.host().provesSenders();
    }

    /** Returns the evidence that the swarm has an old agent, or null if there is none. */
    public @Nullable LegacyEvidence evidence() {
        return findings == null ? null : findings.marker.evidence();
    }

    /** Returns whether this agent's group has an old member. */
    public boolean hasLegacyMembers() {
        return findings != null && findings.legacyMembers;
    }

    /** Assumes that a leader has responded to this agent's first report, and so is of a new release. */
    public void assumeNewLeader(LocalGroup membership) {
        groups.reportedTo(membership.election().leader());
        term = membership.election().term();
        leaderRelease = Release.NEW;
    }

    /** Adds this protocol's messages to the datagram of a report, before its receiver is recorded. */
    public void annotate(LocalGroup membership, long to, DatagramWriter datagram) {
        if (to != groups.reportedTo() || membership.election().term() != term) {
            term = membership.election().term();
            leaderRelease = Release.UNKNOWN;
        }
        if (leaderRelease != Release.OLD) { // an old agent counts each Hello as malformed
            new Hello(hasLegacyMembers(), leaderRelease == Release.UNKNOWN, false)
                    .write(datagram.extension(Hello.BYTES));
        }
        if (leaderRelease == Release.UNKNOWN) {
            datagram.write(TreeCodec.wrap(new TreeMessage.Inquiry(NO_GROUP)));
        }
    }

    /** Returns whether the next report has nothing to find out about the leader or the members. */
    public boolean isSettled() {
        return leaderRelease == Release.NEW && !hasLegacyMembers();
    }

    /** Handles a Hello. Returns false if it is malformed. */
    public boolean receive(int index, DatagramReader datagram, Reply reply) {
        Hello hello = Hello.read(datagram, index);
        if (hello == null) {
            return false;
        }
        if (!hello.grantsLongLeases()) {
            groups.onOlderMember();
        }
        if (hello.isResponse()) {
            onResponse(hello, datagram.sender());
        } else if (hello.asks() || isOutdated(hello, datagram)) {
            if (local.limiter().sent() < local.limiter().regularMax() / 2) { // the next report asks again
                new Hello(hasLegacyMembers(), false, true).write(reply.extension(Hello.BYTES));
            }
        }
        return true;
    }

    private boolean isOutdated(Hello hello, DatagramReader datagram) {
        return hello.legacyMembers() != hasLegacyMembers() && datagram.group() == local.group() && leadsGroup();
    }

    private void onResponse(Hello hello, long from) {
        if (from == groups.reportedTo()) {
            leaderRelease = Release.NEW;
            if (isLedBy(groups.at(0), from)) {
                boolean found = hello.legacyMembers() && mayHaveOldAgents();
                if (found != hasLegacyMembers()) {
                    findings().legacyMembers = found;
                }
            }
        }
    }

    /** Inspects a tree message. Returns true if it belongs to this protocol, and needs no other handling. */
    public boolean intercepts(TreeMessage message, DatagramReader datagram) {
        if (message instanceof TreeMessage.Report report && !Hello.isIn(datagram) && mayHaveOldAgents()) {
            onOldReport(report, datagram.sender());
        } else if (message instanceof TreeMessage.Left(long group) && group == NO_GROUP) {
            if (datagram.sender() == groups.reportedTo() && mayHaveOldAgents()) {
                leaderRelease = Release.OLD;
                var _ = findings();
            }
            return true;
        }
        return message instanceof TreeMessage.Inquiry(long group) && group == NO_GROUP && Hello.isIn(datagram);
    }

    private void onOldReport(TreeMessage.Report report, long from) {
        LocalGroup membership = groups.of(report.group());
        if (membership == null
                || !membership.leads()
                || membership.level() != report.level()
                || !new Roles(local, groups).isMember(report.level(), from)) {
            return;
        }
        Findings found = findings();
        found.reporter = from;
        found.reporterUntilNanos = holdUntilNanos();
        if (report.level() == 0) {
            found.membersUntilNanos = holdUntilNanos();
            found.legacyMembers = true;
        }
    }

    /** Runs once per report interval. */
    public void tick() {
        Findings found = findings;
        if (found == null) {
            return;
        }
        if (leadsGroup()) {
            found.legacyMembers = local.nowNanos() < found.membersUntilNanos;
        } else {
            found.legacyMembers |= followsOldLeader(0);
            // if this agent is elected, the finding holds until the members have reported
            found.membersUntilNanos = found.legacyMembers ? holdUntilNanos() : Long.MIN_VALUE;
        }
        long witnessed = local.nowNanos() < found.reporterUntilNanos ? found.reporter : 0;
        for (int level = 0; level <= groups.highest(); level++) {
            witnessed = followsOldLeader(level) ? groups.reportedTo() : witnessed;
        }
        found.marker.tick(witnessed, Math.max(0, groups.tree().top()));
    }

    private boolean followsOldLeader(int level) {
        LocalGroup membership = groups.at(level);
        return leaderRelease == Release.OLD
                && membership != null
                && isLedBy(membership, groups.reportedTo())
                && membership.election().term() == term;
    }

    private static boolean isLedBy(@Nullable LocalGroup membership, long agent) {
        return membership != null && membership.isLed() && membership.election().leader() == agent;
    }

    private boolean leadsGroup() {
        LocalGroup membership = groups.at(0);
        return membership != null && membership.leads();
    }

    private long holdUntilNanos() {
        return local.nowNanos() + groups.settings().formation().vanishedNanos();
    }

    private Findings findings() {
        if (findings == null) {
            findings = new Findings(new Marker(
                    local,
                    LegacyEvidence.Kind.OLD_RELEASE,
                    groups.settings().formation().reportNanos()));
        }
        return findings;
    }
}
