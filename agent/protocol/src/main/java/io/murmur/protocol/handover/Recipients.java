package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Holders;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.TreeLinks.Peer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the peers that a leaving agent hands over to: responsive members first, then other groups, then the dead. */
final class Recipients {
    /** These count as so many timeouts. */
    private static final int REMOTE_PENALTY = 2;

    private static final int DEAD_PENALTY = 4;
    /** A transfer to another peer would start over, so one that has responded may time out this often. */
    private static final int TIMEOUTS_FORGIVEN = 10;

    private static final int REMOTE_WANTED = 16;

    private final AgentContext local;
    private final Extension extension;
    private final List<Recipient> seeds;

    /** Whether ephemeral members take nothing of the swarm's. They would end without reporting its loss. */
    private final boolean onlyLasting;
    /** The agents that are missing from the roster and the tree, after a partition or a restart. */
    private final List<Peer> absent;

    private final Map<Long, Recipient> known = new HashMap<>();

    static final class Recipient {
        /** 0 for a seed. */
        final long id;

        Address address;
        boolean leaving;
        /** Whether it has responded as a release that hands over. */
        boolean handsOver;

        private int penalty;
        private int timeouts;
        private boolean responded;

        private Recipient(long id, Address address) {
            this.id = id;
            this.address = address;
        }

        boolean is(long sender) {
            return id == sender || id == 0;
        }

        void onResponse() {
            responded = true;
            timeouts = -TIMEOUTS_FORGIVEN;
        }

        void onTimeout() {
            timeouts++;
        }

        private int rank() {
            return timeouts < 0 ? 0 : timeouts + penalty;
        }
    }

    Recipients(AgentContext local, Extension extension, List<Address> seeds, boolean onlyLasting) {
        this.onlyLasting = onlyLasting;
        this.local = local;
        this.extension = extension;
        this.seeds = seeds.stream().map(this::seed).toList();
        this.absent = new ArrayList<>(extension.links().lostPeers());
        AwaitedMembers.list(local).forEach(member -> absent.add(new Peer(member.id(), member.address())));
    }

    private Recipient seed(Address address) {
        Recipient seed = new Recipient(0, address);
        seed.penalty = local.self().ephemeral() ? 1 : REMOTE_PENALTY; // other groups may have only jobs too
        return seed;
    }

    /** Returns whether a peer shares a scope, and is not known to leave. A seed counts once it has responded, or for a job. */
    boolean anyKnown(Scope scope) {
        return all(scope, List.of()).stream().anyMatch(peer -> peer.id != 0 || peer.responded || onlyLasting);
    }

    private List<Recipient> all(Scope scope, List<Recipient> except) {
        List<Recipient> all = new ArrayList<>();
        local.roster().forEach(member -> {
            if (!member.isGone() && !(onlyLasting && member.ephemeral() && scope == Scope.SWARM)) {
                add(all, member.id(), member.address(), penalty(member));
            }
        });
        if (scope == Scope.SWARM || !extension.formsGroups()) {
            seeds.stream().filter(seed -> !seed.leaving).forEach(all::add);
        }
        all.removeAll(except);
        if (scope == Scope.SWARM && all.stream().allMatch(member -> member.rank() >= REMOTE_PENALTY)) {
            absent.stream()
                    .filter(peer -> !local.roster().isLive(peer.id()))
                    .forEach(peer -> add(all, peer.id(), peer.address(), DEAD_PENALTY));
            extension
                    .links()
                    .remotePeers(REMOTE_WANTED)
                    .forEach(peer -> add(all, peer.id(), peer.address(), REMOTE_PENALTY));
            all.removeAll(except);
        }
        return all;
    }

    /** Even another group is better than a member that may be killed next. */
    private int penalty(Member member) {
        if (member.isAbsent()) {
            return DEAD_PENALTY;
        }
        return member.ephemeral() ? REMOTE_PENALTY + 1 : 0;
    }

    private void add(List<Recipient> all, long id, Address address, int penalty) {
        Recipient peer = known.computeIfAbsent(id, _ -> new Recipient(id, address));
        peer.address = address;
        peer.penalty = penalty;
        if (id != local.id() && !peer.leaving) {
            all.add(peer);
        }
    }

    /**
     * Returns the best peer for a scope, or null if there is none.
     *
     * @param onDemand an entry whose value few agents have, or null. It goes where readers look first
     */
    @Nullable
    Recipient choose(Scope scope, @Nullable Entry onDemand, List<Recipient> except) {
        Comparator<Recipient> order = Comparator.comparingInt(Recipient::rank);
        if (onDemand == null) {
            order = order.thenComparing(peer -> peer.timeouts >= 0).thenComparingLong(peer -> peer.id ^ local.id());
        } else {
            order = order.thenComparing(peer -> peer.id != onDemand.owner())
                    .thenComparingLong(peer -> Holders.distance(peer.id, onDemand.reference()));
        }
        return all(scope, except).stream().min(order).orElse(null);
    }
}
