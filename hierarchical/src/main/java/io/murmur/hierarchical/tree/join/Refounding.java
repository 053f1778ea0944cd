package io.murmur.hierarchical.tree.join;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a leaderless group has lost its quorum, and who replaces it if no other group responds. A majority
 * that crashed looks like one behind a partition, so the old group may still have a leader. The successor therefore has
 * another id, and begins another generation, so no lease of the old group is shortened.
 */
final class Refounding {
    /** The report intervals for which the first member searches before it founds a group, and each further one waits. */
    private static final int SEARCHES = 2;

    /** In a larger group, a member that is late or hears nobody is more likely at fault than a majority. */
    private static final int SMALL_GROUP = 12;

    /** The members that are asked for their leader in each interval, and that must name one. */
    private static final int VOUCHERS = 3;

    private final AgentContext local;
    private final FormationSettings settings;
    private final LocalGroup group;

    /** The members that have sent an election message since the first elections failed. */
    private final Set<Long> heard = new LinkedHashSet<>();

    /** The members that have recently named a live leader, and when. Only the link to that leader may be broken. */
    private final Map<Long, Long> vouchedNanos = new LinkedHashMap<>();

    private int searches;

    Refounding(AgentContext local, FormationSettings settings, LocalGroup group) {
        this.local = local;
        this.settings = settings;
        this.group = group;
    }

    /** Returns whether a group has been leaderless for longer than an election takes. */
    static boolean isNeeded(LocalGroup group, FormationSettings settings) {
        return group.leaderlessNanos() > settings.transitNanos();
    }

    boolean isOf(LocalGroup membership) {
        return membership.equals(group);
    }

    void onHeard(long member, ElectionMessage message) {
        if (message instanceof ElectionMessage.LeaderResponse response
                && response.term() >= group.election().term()
                && isAlivePeer(response.leader())
                && isAlivePeer(member)) {
            vouchedNanos.put(member, local.nowNanos());
        }
        if (local.roster().find(member) != null) {
            heard.add(member);
        }
    }

    private boolean isAlivePeer(long id) {
        Member member = local.roster().find(id);
        return id != local.id() && member != null && member.status() == Status.ALIVE;
    }

    /**
     * Asks some members for their leader, and returns whether enough of them have one. Then only this member's link to
     * the leader may be broken, and founding a group would divide a working one.
     */
    private boolean hasLeaderElsewhere() {
        for (int i = 0; i < Math.min(VOUCHERS, local.peers()); i++) {
            Member peer = local.randomPeer();
            if (peer != null) {
                group.send(
                        peer.id(),
                        new ElectionMessage.LeaderRequest(
                                group.group(), Math.max(1, group.election().term())));
            }
        }
        vouchedNanos.values().removeIf(nanos -> local.nowNanos() - nanos > settings.orphanNanos() / 2);
        return vouchedNanos.size() >= Math.clamp(local.peers() - 1, 1, VOUCHERS);
    }

    /** Returns whether a quorum is alive and holds elections, so that moving would only cost the group its voters. */
    boolean mayElect() {
        return group.countVoters(Status.ALIVE)
                        >= group.election().configuration().quorum()
                && !group.isDiskFailing()
                && !hearsFew()
                && group.silentNanos() < 2 * settings.orphanNanos()
                && group.leaderlessNanos() < settings.refoundNanos();
    }

    /** Few survivors are slow to notice that all others are dead, so their rosters say little. */
    private boolean hearsFew() {
        return group.election().votes()
                && !seemsCutOff()
                && 2 * (heard.size() + 1) <= group.election().configuration().quorum();
    }

    /** Returns whether the fault is probably this member's own, so that founding a group would divide a working one. */
    private boolean seemsCutOff() {
        int voters = group.election().configuration().members().size();
        return (local.patienceNanos() > 0 || heard.isEmpty())
                && Math.max(voters, local.roster().live() - group.nonVoters().count()) > SMALL_GROUP;
    }

    /** Returns whether this agent is the next to found a group. */
    boolean isNext() {
        return searches > 0 && searches <= SEARCHES && rank() == 0;
    }

    /** Runs once per report interval. Returns whether to found a group now. The members take turns, by their ids. */
    boolean tick() {
        if (group.isDiskFailing()) {
            return false; // it could not vote for itself
        }
        if (local.isEphemeral() && local.roster().any(peer -> !peer.ephemeral() && !peer.isGone())) {
            return false; // its tree would cost the lasting members a generation, if only it was cut off
        }
        long leaderlessNanos = group.leaderlessNanos();
        searches = group.isLeaderlessFor(settings.orphanNanos())
                        && !mayElect()
                        && (local.connectivity().isAssumed() || !hasLeaderElsewhere())
                ? searches + 1
                : 0;
        return leaderlessNanos > settings.refoundNanos()
                ? searches > SEARCHES
                : searches > SEARCHES * (1 + rank()) && !seemsCutOff();
    }

    private long rank() {
        boolean few = hearsFew();
        return survivors(local).stream()
                .filter(peer -> peer.ephemeral() == local.isEphemeral())
                .filter(peer -> Long.compareUnsigned(peer.id(), local.id()) < 0 && (!few || heard.contains(peer.id())))
                .count();
    }

    /** Returns the other members that may be running. */
    static List<Member> survivors(AgentContext local) {
        return local.roster().select(member -> member.status() == Status.ALIVE && member.id() != local.id());
    }
}
