package io.murmur.hierarchical.tree.join;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.Renewal;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gets an agent that starts without an initial tree into its first group, in one of three ways.
 * <ul>
 * <li>Resume: an agent with a persisted group re-enters it immediately and waits for a leader. If the group was
 *     dissolved, former members redirect the agent. If no leader appears, the agent eventually abandons the group.
 *     An only voter {@linkplain Renewal renews} it instead.
 * <li>Join: an agent with seeds requests a group from them, and joins the first that responds. An empty referral
 *     defers the join.
 * <li>Found (bootstrap): an agent without seeds founds the first group immediately. If all agents have seeds, one that
 *     receives requests founds it after a delay, unless one of its own seeds with a lower id is searching too. If two
 *     agents still both found a group, their trees merge later. An agent whose configuration names no other agent also
 *     founds one when its search times out.
 * </ul>
 */
public final class Startup {
    /** The number of report intervals for which an agent asks all its seeds before it founds a group. */
    private static final int SEARCH_REPORTS = 2;
    /** The maximum number of seeds that it asks in one interval. */
    private static final int SEEDS_MAX = 16;
    /** How long an empty referral counts. It outlasts several lost or late responses. */
    private static final long WAIT_NANOS = 30_000_000_000L;
    /** The silence after which its sender is asked again. Longer than the default back-off of join attempts. */
    private static final long SILENCE_NANOS = 7_000_000_000L;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final GroupMoves moves;

    /** Whether the agent has resumed its persisted group and has not seen a leader there. */
    private boolean resumes;
    /** The resumed group if this agent was its only voter, otherwise 0. */
    private long renewable;
    /** Whether the agent started without a group, or abandoned the resumed one. */
    private boolean searches;
    /** When the search started, or the last referral arrived. */
    private long sinceNanos;
    /** When the agent last deferred to a seed with a lower id. */
    private long yieldedNanos = Long.MIN_VALUE / 2;
    /** Whether other agents use this one as a seed. */
    private boolean contacted;
    /** The intervals in which it has asked all seeds since. Counted in ticks, because a stalled agent asks nobody. */
    private int asked;
    /** The sender of the last empty referral. */
    private @Nullable Address deferredBy;

    /** Whether that agent has a group, and is not waiting itself. */
    private boolean deferredByMember;

    private long deferredNanos;
    private long retryNanos;

    public Startup(AgentContext local, HierarchySettings settings, LocalGroups groups, GroupMoves moves) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.moves = moves;
    }

    /** Resumes the persisted group, or starts searching. */
    public void start() {
        SavedTree saved = groups.store().tree();
        if (saved.view().chain().isEmpty()) {
            // the peers of a flat swarm are the bridge's concern
            AwaitedMembers.list(local).forEach(peer -> AwaitedMembers.of(local).remove(peer.id()));
        } else {
            groups.absences().restore(saved);
        }
        long kept = groups.store().group();
        if (kept == 0) {
            search();
        } else {
            resumes = true;
            Configuration stored = groups.store().load(kept, Configuration.NONE).configuration();
            renewable = Renewal.votesAlone(stored, local.id()) ? kept : 0;
            groups.join(kept, Configuration.NONE);
        }
    }

    /** Searches for a group, and founds one if there is none. */
    public void search() {
        searches = true;
        restartWait();
        if (local.lifecycle() == Lifecycle.READY) { // no seeds to wait for
            moves.found();
        }
    }

    /** Handles a search or join request while this agent has no group. If the sender has one, requests to join it. */
    public void onJoinRequest(Contact by, long group, Reply reply) {
        if (group == 0 && deferredByMember && by.address().equals(deferredBy)) {
            deferredBy = null; // it has no group to wait for any more
        }
        if (searches) {
            contacted = true;
            if (moves.seeds().contains(by.address()) && Long.compareUnsigned(by.id(), local.id()) < 0) {
                yieldedNanos = local.nowNanos();
            }
        }
        requestGroup(group, reply);
    }

    /**
     * Handles any other tree message while this agent has no group. An agent that crashed before it saved its group
     * knows only its seeds, which may be down, so it asks to join the sender, which may be a former peer.
     */
    public void onTreeMessage(long group, Reply reply) {
        if (!isWaiting()) {
            requestGroup(group, reply);
        }
    }

    private void requestGroup(long group, Reply reply) {
        if (group != 0 && local.lifecycle() == Lifecycle.JOINING) {
            // the bridge would take a Join in the reply for that of a flat membership
            local.send(reply.to(), new Message.Join(local.self()));
        }
    }

    /** Resets the bootstrap delay, because a swarm already exists. */
    public void onReferral() {
        restartWait();
    }

    /** Handles an empty referral, with which a busy member or a waiting seed defers the join. */
    public void onDeferred(Address by, boolean isMember) {
        if (isMember || !defersOthers()) {
            deferredBy = by;
            deferredByMember = isMember;
            deferredNanos = local.nowNanos();
            retryNanos = deferredNanos + SILENCE_NANOS;
        }
    }

    /** Only a member's deferral is passed on, so agents without a group cannot keep each other waiting. */
    public boolean defersOthers() {
        return isWaiting() && deferredByMember;
    }

    /** Returns whether the agent waits for a swarm that has responded. It founds no group meanwhile. */
    public boolean isWaiting() {
        return deferredBy != null && !local.isInGroup() && local.nowNanos() - deferredNanos < WAIT_NANOS;
    }

    /** Join attempts go to random seeds, of which most may be down or waiting too. */
    private void retryIfSilent() {
        if (deferredBy != null && local.nowNanos() >= retryNanos && local.lifecycle() == Lifecycle.JOINING) {
            retryNanos = local.nowNanos() + SILENCE_NANOS;
            moves.finder().seek(deferredBy);
        }
    }

    private void restartWait() {
        sinceNanos = local.nowNanos();
        asked = 0;
    }

    /**
     * Records that a flat swarm has responded. Its agents have no group to offer.
     *
     * @param mayFound whether to found the first group, as if other agents were waiting for it; otherwise waits
     */
    public void onFlatSwarm(boolean mayFound) {
        contacted = mayFound;
        if (!mayFound) {
            restartWait();
        }
    }

    /** Returns whether to keep others from joining the resumed group, which may have been dissolved. */
    public boolean hidesGroup() {
        return resumes && isLeaderlessFor(settings.formation().orphanNanos());
    }

    /**
     * Advances the startup. Returns true when it is complete: the agent has a group, and is not waiting for a resumed
     * group's leader.
     */
    public boolean tick() {
        if (resumes) {
            resume();
        } else if (isWaiting()) {
            retryIfSilent();
        } else if (searches && !local.isInGroup()) {
            foundIfDue();
        }
        return !resumes && local.isInGroup();
    }

    private void resume() {
        LocalGroup membership = groups.at(0);
        if (membership != null && membership.leads() && local.lifecycle() == Lifecycle.JOINING) {
            local.enter(Lifecycle.READY); // a leader need not wait for peers
        }
        if (membership == null || membership.isLed()) {
            resumes = false;
        } else if (membership.group() == renewable && isRenewalDue(membership)) {
            moves.renew();
        } else if (isLeaderlessFor(settings.formation().refoundNanos())
                && !local.connectivity().isUnreachable()) {
            resumes = false;
            local.enter(moves.abandon() ? Lifecycle.JOINING : Lifecycle.READY);
            search();
        } else if (local.lifecycle() == Lifecycle.READY) {
            contactAwaited();
        }
    }

    /** Peers that have responded may have a leader, or may elect this agent two leases after their own restart. */
    private boolean isRenewalDue(LocalGroup membership) {
        long waitNanos =
                settings.election().leaseNanos() / (membership.election().votes() ? 1 : 2);
        return !local.lifecycle().leaving() && isLeaderlessFor(local.peers() == 0 ? waitNanos : 4 * waitNanos);
    }

    /** Members that restart together each stop joining at their first peer, and so form sets without a quorum. */
    private void contactAwaited() {
        List<Member> missing = AwaitedMembers.list(local).stream()
                .filter(member -> local.roster().find(member.id()) == null)
                .toList();
        if (!missing.isEmpty()) {
            local.send(missing.get(local.random().nextInt(missing.size())).address(), new Message.Join(local.self()));
        }
    }

    private boolean isLeaderlessFor(long nanos) {
        LocalGroup membership = groups.at(0);
        return membership != null && membership.leaderlessNanos() > nanos;
    }

    private void foundIfDue() {
        long timeoutNanos = settings.formation().orphanNanos();
        boolean timedOut = !moves.seedRequired() && local.nowNanos() - sinceNanos >= timeoutNanos;
        if (!(contacted || timedOut) || local.lifecycle() != Lifecycle.JOINING) {
            return;
        }
        boolean yields = local.nowNanos() - yieldedNanos < timeoutNanos;
        if (!yields && (asked >= SEARCH_REPORTS || (timedOut && !contacted))) {
            moves.found();
            local.enter(Lifecycle.READY);
        } else {
            askSeeds();
        }
    }

    /** Seeds that start together so learn of each other, which the join retries leave to chance. */
    private void askSeeds() {
        asked++;
        List<Address> seeds = moves.seeds().stream()
                .filter(seed -> !seed.equals(local.self().address()))
                .toList();
        int first = seeds.size() > SEEDS_MAX ? local.random().nextInt(seeds.size()) : 0;
        for (int i = 0; i < Math.min(seeds.size(), SEEDS_MAX); i++) {
            moves.finder().seek(seeds.get((first + i) % seeds.size()));
        }
    }
}
