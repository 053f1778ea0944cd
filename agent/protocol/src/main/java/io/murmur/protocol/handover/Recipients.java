package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.Holders;
import io.murmur.protocol.handover.Confirmation.Task;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.TreeLinks.Peer;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.sync.AbsentMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the peers that should save an agent's entries: responsive members first, then other groups, then the dead. */
final class Recipients {
    /** These count as so many timeouts. */
    private static final int REMOTE_PENALTY = 2;

    private static final int DEAD_PENALTY = 4;
    /** A transfer to another peer would start over, so one that has responded may time out this often. */
    private static final int TIMEOUTS_FORGIVEN = 10;
    /** A timeout without a large value uses up this many of them, because a writer is waiting. */
    private static final int SMALL_TIMEOUT = 4;

    private static final int REMOTE_WANTED = 16;

    /** A peer that was leaving may have restarted after this long. */
    private static final long DECLINED_NANOS = 500_000_000L;
    /** A peer that was no candidate for this long is forgotten. */
    private static final long FORGET_NANOS = 600_000_000_000L;

    private final Gossip gossip;
    private final AgentContext local;
    private final Membership membership;

    /** The peers by their id, and the seeds by their address. */
    private final Map<Object, Recipient> known = new LinkedHashMap<>();

    private List<Address> seeds = List.of();
    /** The agents that are missing from the roster and the tree, after a partition or a restart. */
    private final List<Peer> absent = new ArrayList<>();

    static final class Recipient {
        /** 0 for a seed. */
        final long id;

        Address address;

        private int penalty;
        private int timeouts;
        private boolean responded;
        private boolean declined;
        private long declinedNanos;
        private long listedNanos;

        private Recipient(long id, Address address) {
            this.id = id;
            this.address = address;
        }

        boolean isSeed() {
            return id == 0;
        }

        boolean is(long sender) {
            return id == sender || isSeed();
        }

        void onResponse() {
            responded = true;
            timeouts = -TIMEOUTS_FORGIVEN;
        }

        /** Handles the response of a peer that is leaving, or is a job. */
        void onDeclined(long nowNanos) {
            declined = true;
            declinedNanos = nowNanos;
            timeouts = Math.max(0, timeouts) + 1;
        }

        void onTimeout(boolean withValue) {
            timeouts = timeouts < 0 && !withValue ? Math.min(timeouts + SMALL_TIMEOUT, 1) : timeouts + 1;
        }

        private int rank() {
            return timeouts < 0 && penalty < DEAD_PENALTY ? 0 : Math.max(0, timeouts) + penalty;
        }
    }

    Recipients(Gossip gossip, Membership membership) {
        this.gossip = gossip;
        this.local = gossip.local();
        this.membership = membership;
    }

    /** Returns whether an agent is a job, whose entries of a scope are safe only once a lasting peer has saved them. */
    static boolean needsLasting(Gossip gossip, Scope scope) {
        AgentContext local = gossip.local();
        if (!local.isEphemeral() || scope == Scope.AGENT) {
            return false;
        }
        if (local.lifecycle() == Lifecycle.JOINING) {
            return true;
        }
        boolean staysInGroup = scope == Scope.GROUP && gossip.extension().formsGroups();
        return staysInGroup
                ? local.roster().any(member -> !member.ephemeral() && !member.isGone())
                : gossip.sync().ephemeralRules().reliesOnLasting();
    }

    /** Updates the peers beyond the roster. A leaving agent keeps those that it knew before. */
    void refresh() {
        if (local.lifecycle().leaving()) {
            return;
        }
        boolean cutOff = local.lifecycle() == Lifecycle.JOINING
                || AbsentMembers.exist(local, gossip.extension())
                || local.isEphemeral();
        seeds = cutOff ? membership.discovery().seeds() : List.of();
        absent.clear();
        absent.addAll(gossip.extension().links().lostPeers());
        AwaitedMembers.list(local).forEach(member -> absent.add(new Peer(member.id(), member.address())));
        known.values().removeIf(peer -> local.nowNanos() - peer.listedNanos > FORGET_NANOS);
        known.values().forEach(peer -> peer.declined &= local.nowNanos() - peer.declinedNanos < DECLINED_NANOS);
    }

    /** Returns whether a peer shares a scope, and is not known to leave. A seed counts once it has responded. */
    boolean anyKnown(Scope scope) {
        return all(scope, 0, _ -> true).stream().anyMatch(peer -> !peer.isSeed() || peer.responded);
    }

    private List<Recipient> all(Scope scope, int copies, Predicate<Recipient> eligible) {
        List<Recipient> all = new ArrayList<>();
        boolean takesJobs = local.isEphemeral() && !needsLasting(gossip, scope);
        local.roster().forEach(member -> {
            if (!member.isGone() && (takesJobs || !member.ephemeral())) {
                add(all, member.id(), member.address(), member.isAbsent() ? DEAD_PENALTY : 0);
            }
        });
        if (scope == Scope.SWARM || !gossip.extension().formsGroups()) {
            // other groups may have only jobs too
            seeds.forEach(seed -> add(all, 0, seed, local.isEphemeral() ? 1 : REMOTE_PENALTY));
        }
        all.removeIf(eligible.negate());
        if (scope == Scope.SWARM && all.stream().allMatch(member -> member.rank() >= REMOTE_PENALTY)) {
            absent.stream()
                    .filter(peer -> !local.roster().isLive(peer.id()))
                    .forEach(peer -> add(all, peer.id(), peer.address(), DEAD_PENALTY));
            gossip.extension()
                    .links()
                    .remotePeers(REMOTE_WANTED + 2 * Math.max(0, copies - 1))
                    .forEach(peer -> add(all, peer.id(), peer.address(), REMOTE_PENALTY));
            all.removeIf(eligible.negate());
        }
        return all;
    }

    private void add(List<Recipient> all, long id, Address address, int penalty) {
        Recipient peer = known.computeIfAbsent(id == 0 ? address : id, _ -> new Recipient(id, address));
        peer.address = address;
        peer.penalty = penalty;
        peer.listedNanos = local.nowNanos();
        if (id != local.id() && !peer.declined) {
            all.add(peer);
        }
    }

    /**
     * Returns the best peer for a task, or null if there is none.
     *
     * @param onDemand an entry whose value few agents have, or null. It goes where readers look first
     */
    @Nullable
    Recipient choose(Task task, @Nullable Entry onDemand) {
        Comparator<Recipient> order = Comparator.comparingInt(Recipient::rank);
        if (onDemand == null) {
            order = order.thenComparing(peer -> peer.timeouts >= 0).thenComparingLong(peer -> peer.id ^ local.id());
        } else {
            order = order.thenComparing(peer -> peer.id != onDemand.owner())
                    .thenComparingLong(peer -> Holders.distance(peer.id, onDemand.reference()));
        }
        return all(task.holding.scope(), task.wanted, task::mayAsk).stream()
                .min(order)
                .orElse(null);
    }
}
