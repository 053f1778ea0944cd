package io.murmur.hierarchical.spread;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.wire.Family;
import io.murmur.hierarchical.wire.SpreadCodec;
import io.murmur.hierarchical.wire.SpreadMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Dissemination;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Disseminates swarm-scoped entries when a writer cannot push to every agent. The multicast carries an entry along the
 * tree, and announcements reach the members that it missed. Both share one send limit, and both are created lazily.
 */
public final class TreeDissemination implements Dissemination {
    private final AgentContext local;
    private final SpreadSettings settings;
    private final long intervalNanos;
    private final Supplier<KnownTree> tree;
    private final Budget budget;
    /** Null while nothing is announced. */
    private @Nullable Announcements announcements;

    /** Null while no offer is pending. */
    private @Nullable PendingOffers offered;

    /** Null until the first multicast. */
    private @Nullable Multicast multicast;

    /**
     * Creates the dissemination of one agent.
     *
     * @param intervalNanos the gossip interval, to which the send limit refers
     * @param tree the agent's current view of the tree
     */
    public TreeDissemination(
            AgentContext local, SpreadSettings settings, long intervalNanos, Supplier<KnownTree> tree) {
        this.local = local;
        this.settings = settings;
        this.intervalNanos = intervalNanos;
        this.tree = tree;
        this.budget = new Budget(local);
    }

    /** Handles a multicast message. */
    public void receive(Bytes body, DatagramReader datagram, Reply reply) {
        SpreadMessage message = SpreadCodec.read(body);
        switch (message) {
            case null -> local.observe(new SpreadEvent.Rejected(datagram.sender()));
            case SpreadMessage.Carry carry -> multicast().receive(carry, datagram, reply);
            case SpreadMessage.CarryAck carried -> multicast().onAck(carried);
        }
    }

    /** Handles a local write. Returns true if the multicast disseminates it, so that gossip need not. */
    @Override
    public boolean wrote(Entry entry) {
        if (!usesMulticast(entry)) {
            return false;
        }
        multicast().spread(entry);
        announcements().add(entry, roundsToAll());
        return true;
    }

    /**
     * Handles a newly applied remote entry. Returns true if the multicast disseminates it, so that gossip need not.
     *
     * @param hops the entry's hop count
     */
    @Override
    public boolean applied(Entry entry, int hops, DatagramReader datagram) {
        if (!usesMulticast(entry)) {
            return false;
        }
        announcements().add(entry, Math.max(0, roundsToAll() - hops));
        boolean awaited = multicast != null && multicast.arrived(entry, hops);
        if (!awaited && datagram.group() != local.group() && !Family.isIn(datagram)) {
            multicast().found(entry, hops, datagram.group());
        }
        return true;
    }

    /**
     * Handles the offer of an entry that this agent lacks.
     *
     * @param requested whether the caller is already requesting it from that peer
     */
    @Override
    public void offered(Message.Offer offer, Address by, boolean requested) {
        offered().add(offer, by, requested);
    }

    /** Handles the multicast timer. */
    public void spread(long turn) {
        multicast().fire(turn);
    }

    /** Handles the announcement timer. */
    public void announce(long turn) {
        if (announcements != null) {
            announcements.fire(turn);
            announcements = announcements.isEmpty() ? null : announcements;
        }
    }

    /** Handles the timer for pending offers. */
    public void requestOffered(long turn) {
        if (offered != null) {
            offered.fire(turn);
            offered = offered.isEmpty() ? null : offered;
        }
    }

    /** Returns whether there is capacity for another write. */
    @Override
    public boolean acceptsWrites() {
        return (multicast == null || multicast.ready()) && (announcements == null || announcements.ready());
    }

    /** Returns how long an entry may take to reach all agents, or 0 if the multicast is not in use. */
    @Override
    public long travelNanos() {
        int rounds = roundsToAll() + settings.announcements().size();
        return usesMulticast() ? rounds * intervalNanos : 0;
    }

    /** Returns whether a gossip round may start now. */
    @Override
    public boolean allowsRound() {
        return local.group() == 0 || budget.mayStartRound();
    }

    /** Queues a requested entry if the budget is exhausted. Returns whether it did. */
    @Override
    public boolean defersEntry(Entry entry, long requester, Address at) {
        if (local.group() == 0 || budget.mayServeEntry()) {
            return false;
        }
        multicast().postpone(entry, requester, at);
        return true;
    }

    /** Returns whether any entry is being announced. */
    @Override
    public boolean isSpreading() {
        return announcements != null;
    }

    /** Returns whether an entry is multicast: along a tree, or within a group too large for direct push. */
    private boolean usesMulticast(Entry entry) {
        return entry.scope() == Scope.SWARM && usesMulticast();
    }

    private boolean usesMulticast() {
        return local.group() != 0 && (tree.get().top() > 0 || local.peers() > settings.directMax());
    }

    /** Returns the hops from a writer to the last agent, up the tree and down again. A single group needs two. */
    private int roundsToAll() {
        int top = tree.get().top();
        return top == 0 ? 2 : top + 3;
    }

    private PendingOffers offered() {
        if (offered == null) {
            offered = new PendingOffers(local, intervalNanos / 2, TimerKinds.OFFERS);
        }
        return offered;
    }

    private Announcements announcements() {
        if (announcements == null) {
            announcements = new Announcements(local, settings, tree, budget, TimerKinds.ANNOUNCEMENTS);
        }
        return announcements;
    }

    private Multicast multicast() {
        if (multicast == null) {
            multicast = new Multicast(local, settings, tree, budget, TimerKinds.MULTICAST);
        }
        return multicast;
    }
}
