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
 * Spreads the entries of the whole swarm, where one agent cannot tell everyone. The multicast carries an entry along
 * the tree, and announcements find the members of each group that it missed. Both share one limit on datagrams. Each
 * part exists only while some entry needs it.
 */
public final class TreeDissemination implements Dissemination {
    private final AgentContext local;
    private final SpreadSettings settings;
    private final long intervalNanos;
    private final Supplier<KnownTree> tree;
    private final Budget budget;
    /** Null while nothing is announced. */
    private @Nullable Announcements announcements;

    /** Null while no offer waits. */
    private @Nullable PendingOffers offered;

    /** Null until an entry travels along the tree. */
    private @Nullable Multicast multicast;

    /**
     * The dissemination of one agent.
     *
     * @param intervalNanos the gossip interval, within which the agent's datagrams are bounded
     * @param tree what the agent knows of the tree now
     */
    public TreeDissemination(
            AgentContext local, SpreadSettings settings, long intervalNanos, Supplier<KnownTree> tree) {
        this.local = local;
        this.settings = settings;
        this.intervalNanos = intervalNanos;
        this.tree = tree;
        this.budget = new Budget(local, settings);
    }

    // --- inputs ----------------------------------------------------------------------------------------------------

    /** Takes a message of the multicast. */
    public void receive(Bytes body, DatagramReader datagram, Reply reply) {
        SpreadMessage message = SpreadCodec.read(body);
        switch (message) {
            case null -> local.observe(new SpreadEvent.Refused(datagram.sender()));
            case SpreadMessage.Carry carry -> multicast().receive(carry, datagram, reply);
            case SpreadMessage.Carried carried -> multicast().answered(carried);
        }
    }

    /** Takes an entry that this agent wrote. Returns whether it is spread here, so that gossip need not. */
    @Override
    public boolean wrote(Entry entry) {
        if (!directs(entry)) {
            return false;
        }
        multicast().spread(entry);
        announcements().add(entry, roundsToAll());
        return true;
    }

    /**
     * Takes an entry that was news. Returns whether it is spread here, so that gossip need not.
     *
     * @param hops how far the entry has come
     */
    @Override
    public boolean applied(Entry entry, int hops, DatagramReader datagram) {
        if (!directs(entry)) {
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
     * Takes the offer of an entry that this agent lacks.
     *
     * @param asked whether the member that offers it is asked for it now
     */
    @Override
    public void offered(Message.Offer offer, Address by, boolean asked) {
        offered().add(offer, by, asked);
    }

    /** Takes the timer of the multicast. */
    public void spread(long turn) {
        multicast().fire(turn);
    }

    /** Takes the timer of the announcements. */
    public void announce(long turn) {
        if (announcements != null) {
            announcements.fire(turn);
            announcements = announcements.isEmpty() ? null : announcements;
        }
    }

    /** Takes the timer of pending offers. */
    public void askForOffered(long turn) {
        if (offered != null) {
            offered.fire(turn);
            offered = offered.isEmpty() ? null : offered;
        }
    }

    // --- questions of gossip ---------------------------------------------------------------------------------------

    /** Returns whether one more entry can be taken. */
    @Override
    public boolean takesWrites() {
        return (multicast == null || multicast.ready()) && (announcements == null || announcements.ready());
    }

    /** Returns how long an entry may travel until all agents have it, or 0 if entries do not go along the tree. */
    @Override
    public long travelNanos() {
        int rounds = roundsToAll() + settings.announcements().size();
        return directs() ? rounds * intervalNanos : 0;
    }

    /** Returns whether a round of gossip may begin now. */
    @Override
    public boolean allowsRound() {
        return local.group() == 0 || budget.rounds();
    }

    /** Returns whether a peer that asks for an entry gets it later, since there is no room for it now. */
    @Override
    public boolean defersEntry(Entry entry, long asker, Address at) {
        if (local.group() == 0 || budget.gives()) {
            return false;
        }
        multicast().postpone(entry, asker, at);
        return true;
    }

    /** Returns whether some entry is being announced. */
    @Override
    public boolean isSpreading() {
        return announcements != null;
    }

    /**
     * Returns whether an entry travels along the tree, or through a group that is too large for its writer to tell
     * everyone.
     */
    private boolean directs(Entry entry) {
        return entry.scope() == Scope.SWARM && directs();
    }

    private boolean directs() {
        return local.group() != 0 && (tree.get().top() > 0 || local.peers() > settings.directMax());
    }

    /**
     * Returns the number of hops from a writer to the last agent: up the tree and down again. A group without a tree
     * above it takes two.
     */
    private int roundsToAll() {
        int top = tree.get().top();
        return top == 0 ? 2 : top + 3;
    }

    // --- its parts -------------------------------------------------------------------------------------------------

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
