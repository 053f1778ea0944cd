package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.AwaitedMembers.Downtime;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.List;

/**
 * Accounts for what an agent knew before it restarted or changed groups.
 *
 * <p>Invariant: whatever drops out of an agent's view is in its new tree, or is recorded there as absent. Former peers
 * are {@linkplain AwaitedMembers awaited}. The rest of the former tree is recorded as lost, unless the agent finds itself
 * below the same top. Until then its reports make the swarm's answers partial.
 */
public final class FormerView {
    /** How many dead members a leader verifies in a report interval, at least. */
    private static final int VERIFIED = 4;

    /** The report intervals that a leader gets to search for a dead member, while a follower keeps naming it. */
    private static final int SEARCH_INTERVALS = 20;

    private static final int RECHECKS_MAX = 64;

    private final AgentContext local;
    private final LocalGroups groups;

    /** The tree that the agent has yet to find again, or {@link KnownTree#NONE}. */
    private KnownTree tree = KnownTree.NONE;

    private Cause cause = Cause.MOVE;

    /** The members of the other half of a split group, until that half is listed. */
    private List<Member> sibling = List.of();

    /** The report intervals until the leader has learned of the members that this agent has listed as dead. */
    private int handover;

    /** The report intervals for which this agent still names the dead members that it has inherited to its leader. */
    private int unreported;

    private boolean accounting;
    private boolean restarted;

    /** The report intervals since it listed any after a restart, or a peer disputed one, up to {@link #RECHECKS_MAX}, or 0. */
    private int sinceListed;

    private enum Cause {
        RESTART,
        /** The agent left a working group, so its tree knows. */
        MOVE,
        /** It left a group without a leader. */
        OUTAGE
    }

    FormerView(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
    }

    void restore(KnownTree saved) {
        tree = saved;
        cause = Cause.RESTART;
        restarted = true;
    }

    KnownTree toSave() {
        return isPending() ? tree : groups.tree();
    }

    private boolean isPending() {
        return !tree.chain().isEmpty();
    }

    boolean isAccounting() {
        return accounting;
    }

    /** Returns whether to look for dead members now. After a power cut many return, perhaps at new addresses. */
    public boolean rechecks() {
        return sinceListed > 1 && Integer.bitCount(sinceListed) == 1;
    }

    /** Must be called while the roster is still that of the group that the agent leaves. */
    void onLeaving() {
        LocalGroup own = groups.at(0);
        boolean dissolved = groups.absences().resolver().isDissolved(local.group());
        boolean led = own != null && own.isLed();
        if (dissolved || !led) {
            local.roster().forEach(AwaitedMembers.of(local)::add);
        }
        if (own != null && !led) {
            groups.absences().resolver().remember(own);
        }
        if (!isPending()) {
            tree = groups.tree();
            cause = led || dissolved ? Cause.MOVE : Cause.OUTAGE;
        }
        sibling = List.of();
    }

    /** Must be called before the agent's group or unit leaves its leaderless parent for another. */
    public void onOrphaned() {
        if (!isPending()) {
            tree = groups.tree();
            cause = Cause.OUTAGE;
        }
    }

    /** Awaits the other half of a group that splits. No directory lists it before it has elected a leader. */
    public void onSplit(List<Member> otherHalf) {
        sibling = otherHalf;
        otherHalf.forEach(AwaitedMembers.of(local)::add);
    }

    /** Awaits a dead member that has responded from another group, which may belong to another tree. */
    public void onMoved(Member member) {
        AwaitedMembers.of(local).add(member.aliveAfter(member.incarnation()));
    }

    /**
     * Starts to name the dead members to the leader. Only it keeps searching other groups for them, and then corrects
     * whoever names them. A false death would otherwise circulate among the followers that never knew the member.
     */
    public void onInherited() {
        unreported = SEARCH_INTERVALS + local.roster().dead() / VERIFIED;
    }

    /** Starts to look for the dead members. The leader does not, if it has never listed them. */
    public void onDisputed() {
        sinceListed = Math.max(1, sinceListed);
    }

    /** Runs once per report interval. */
    void tick(int reach) {
        LocalGroup own = groups.at(0);
        if (own == null || !own.isLed() || reach < groups.tree().top() || groups.mayBeDetached()) {
            return;
        }
        if (isPending()) {
            arrive();
        }
        if (!sibling.isEmpty()
                && own.awaitsSibling(groups.settings().formation().orphanNanos())) {
            return;
        }
        if (own.hasListedSibling()) {
            sibling.forEach(member -> AwaitedMembers.of(local).remove(member.id()));
        }
        sibling = List.of();
        int dead = AwaitedMembers.list(local).isEmpty()
                ? 0
                : AwaitedMembers.of(local).tick(this::probe);
        handover = own.leads() ? 0 : Math.max(0, handover - 1) + (dead == 0 ? 0 : 2 + dead / VERIFIED);
        if (dead == 0) {
            int listed = local.roster().dead(); // those that have returned need no handover
            handover = Math.min(handover, listed == 0 ? 0 : 2 + listed / VERIFIED);
        }
        if (dead > 0 && restarted) {
            sinceListed = 1;
        } else if (sinceListed > 0) {
            sinceListed = (sinceListed + 1) % (RECHECKS_MAX + 1);
        }
        unreported = own.leads() || local.roster().dead() == 0 ? 0 : unreported;
        if (handover > 0 || unreported > 0) {
            unreported = Math.max(0, unreported - 1);
            local.probe(own.election().leader()); // a ping carries dead members
        }
        accounting = isPending()
                || dead > 0
                || handover > 0
                || !AwaitedMembers.list(local).isEmpty();
    }

    private void arrive() {
        Downtime downtime = switch (cause) {
            case RESTART -> AwaitedMembers.of(local).downtime();
            case MOVE -> Downtime.WITNESSED;
            case OUTAGE -> Downtime.UNWITNESSED;
        };
        if (downtime == Downtime.WITNESSED || hasSameTop()) {
            tree = KnownTree.NONE;
        } else if (downtime == Downtime.UNWITNESSED) {
            giveUp();
        }
    }

    private boolean hasSameTop() {
        long top = tree.chain().getLast().group();
        return groups.tree().isInChain(top) || Renewal.isSameGroup(top, local.group());
    }

    /** Records the former tree as lost, because this agent goes on without it. */
    public void giveUp() {
        if (isPending() && !hasSameTop()) {
            AwaitedMembers.of(local).onGroupLost();
            long group = tree.chain().getFirst().group();
            boolean accounted = Renewal.isSameGroup(group, local.group())
                    || groups.absences().resolver().isDissolved(group);
            groups.absences().separate(tree, accounted ? 1 : 0, local.wallMillis());
        }
        tree = KnownTree.NONE;
    }

    /** Only an agent of this tree responds to the request. The ping shows whether any other is running. */
    private void probe(Member member) {
        DatagramWriter datagram = local.open(member.address(), Scope.SWARM);
        datagram.write(new Message.Ping(0, member.id()));
        datagram.write(TreeCodec.wrap(
                new TreeMessage.GroupRequest(groups.tree().chain().getLast().group())));
        local.send(member.address(), datagram);
    }

    /** Handles a datagram from another group, whose sender may be awaited. */
    public static void onForeignDatagram(AgentContext local, DatagramReader datagram, Reply reply) {
        if (AwaitedMembers.list(local).isEmpty()) {
            return;
        }
        AwaitedMembers awaited = AwaitedMembers.of(local);
        awaited.onHeard(datagram.sender(), reply.to());
        if (datagram.contains(DatagramLayout.KNOWN)) {
            for (Message message : datagram.messages()) {
                if (message instanceof Message.Known(Member member)
                        && member.id() == datagram.sender()
                        && member.status() == Status.LEFT) {
                    awaited.onClaim(member);
                }
            }
        }
    }
}
