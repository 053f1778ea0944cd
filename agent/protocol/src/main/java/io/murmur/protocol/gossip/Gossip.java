package io.murmur.protocol.gossip;

import io.murmur.protocol.event.Inquiry;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Dissemination;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.Agreement;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the gossip rounds. In a round the agent opens an exchange with each of k peers: it sends its digests, and news
 * after them. The peer answers whether the states are the same. If they differ, each side looks whether it remembers
 * the steps from the other's state to its own, and sends just those entries. If neither does, {@link Repair} compares
 * the Merkle tries.
 */
public final class Gossip {
    /** The hops of an entry that came by repair. How far it travelled is not known. */
    static final int HOPS_UNKNOWN = 255;

    /** The number of peers whose speed and reliability an agent remembers. */
    private static final int PEERS = 256;

    private static final int PEERS_BESIDE = 32;
    /** An agent stays awake for this many rounds after the last peers have heard its news. */
    private static final int ROUNDS_AWAKE = 2;
    /** An agent under load has this many intervals for an answer. */
    private static final int PATIENCE = 5;

    private final AgentContext local;
    private final GossipSettings settings;
    private final Piggyback membership;
    private final Dissemination dissemination;
    private final RoundTimer timer;
    private final Contacts contacts;
    private final Exchanges exchanges;
    private final Rumours rumours = new Rumours();
    private final Repair repair;
    private final EntryMerger merger;
    private final Watermarks watermarks;
    private final ContentFetcher contents;
    private final @Nullable Convergence convergence;

    /** Null until the application asks how many agents hold an entry. */
    private @Nullable Witnesses witnesses;

    private float loss;

    public Gossip(AgentContext local, GossipSettings settings, Piggyback membership, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.membership = membership;
        this.dissemination = extension.dissemination();
        this.timer = new RoundTimer(local, settings);
        this.contacts = new Contacts(local, settings, extension.formsGroups() ? PEERS_BESIDE : PEERS);
        this.exchanges = new Exchanges(local);
        this.watermarks = new Watermarks(local, settings, extension);
        this.contents = new ContentFetcher(local, settings);
        this.convergence = settings.convergenceSamples() > 0 ? new Convergence(settings.convergenceSamples()) : null;
        this.merger = new EntryMerger(local, settings, rumours, watermarks, contents, convergence, extension);
        this.repair = new Repair(local, settings, rumours, merger, watermarks, dissemination);
    }

    /** Returns the part that repairs differences between two states. */
    public Repair repair() {
        return repair;
    }

    /** Returns the part that fetches values that travel by reference. */
    public ContentFetcher contents() {
        return contents;
    }

    /** Returns the estimates of how far the swarm agrees, or null if the settings do not ask for them. */
    public @Nullable Convergence convergence() {
        return convergence;
    }

    /** Returns the part that counts the members that hold an entry. */
    public Witnesses witnesses() {
        Witnesses known = witnesses;
        if (known == null) {
            known = new Witnesses(local);
            witnesses = known;
        }
        return known;
    }

    /** Takes a fragment of an entry. */
    public void fragment(Message.Fragment message, Reply reply, DatagramReader header) {
        if (witnesses != null) {
            witnesses.shown(message, header.sender());
        }
        repair.fragment(message, reply, header);
    }

    /** Takes a part of a content, or the answer that a peer does not have it. */
    public void chunk(Message.Chunk message, Reply reply, long sender) {
        if (Inquiry.isAnswer(message.content())) {
            Answers.take(local, message, sender);
            return;
        }
        if (witnesses != null) {
            witnesses.shown(message, sender);
        }
        contents.take(message, reply);
    }

    public EntryMerger merger() {
        return merger;
    }

    /** Reads a field of each part that an exchange needs, so that the processor fetches it. The result means nothing. */
    public int prefetch() {
        return exchanges.prefetch()
                + rumours.size()
                + watermarks.prefetch()
                + (merger.ending() == null ? 0 : 1)
                + (int) contacts.roundTripNanos()
                + (timer.backedOff() ? 1 : 0);
    }

    /** Starts the rounds. */
    public void start() {
        merger.restored();
        timer.start();
    }

    /**
     * Brings the next round forward, because there is something to tell. It comes at once, or as soon as rounds may
     * follow each other.
     */
    public void hasten() {
        timer.hasten(newsInterval());
    }

    /** Notes how long the agent's machine slept. */
    public void slept(long nanos) {
        watermarks.slept(nanos);
    }

    /**
     * Brings the next round forward, because there are new claims about members. An agent that had backed off stays so:
     * claims do not make states differ, so there is nothing to compare.
     */
    public void hastenClaims() {
        timer.bringForward(newsInterval());
    }

    /** Returns whether there is news that no round has told yet. */
    public boolean fresh() {
        return rumours.fresh() > 0;
    }

    /** Returns whether a write may be taken. The news that waits to be told is bounded. */
    public boolean ready() {
        return (rumours.fresh() < settings.newsMax() && dissemination.takesWrites()) || local.peers() == 0;
    }

    /** Takes an entry that this agent wrote, and the context of its creation if it has one. */
    public void wrote(Entry entry, @Nullable CreationContext context) {
        merger.wrote(entry, context);
        if (!dissemination.wrote(entry)) {
            rumours.add(entry, 0);
        }
    }

    /** Runs a round, unless another timer has replaced this one. */
    public void round(long firedTurn) {
        if (!timer.isDue(firedTurn)) {
            return;
        }
        int peers = local.peers();
        if (dissemination.isSpreading() && timer.rest(dissemination.travelNanos())) {
            plan(peers > 0);
            return;
        }
        if (peers > 0 && !dissemination.allowsRound()) {
            timer.begin(); // without this, the waiting news would bring the next round forward at once
            timer.planHot();
            return;
        }
        if (peers > 0) {
            tell(peers);
        } else {
            rumours.clear();
            timer.passedAlone();
        }
        repair.refresh();
        contents.refresh();
        watermarks.raise();
        plan(peers > 0);
    }

    private void tell(int peers) {
        timer.begin();
        boolean news = !rumours.isEmpty() || membership.hot();
        Spread spread = Spread.of(settings.fanout(), peers, loss);
        boolean digest = digestDue(spread);
        int missed = digest ? settle(spread) : 0;
        int wanted = news || !timer.backedOff() ? spread.contactsAfter(missed) : 1;
        if (digest) {
            exchanges.begin(wanted, local.nowNanos());
        }
        boolean enough = merger.streaming() || (missed == 0 && onlyClaims());
        int exchanged = !digest ? 0 : enough ? 1 : wanted;
        @Nullable Member[] chosen = new Member[wanted];
        int count = contacts.choose(chosen, wanted);
        News batch = News.of(rumours, settings.datagramsPerContact(), local);
        int hopsInline = batch.count() > 0 ? spread.hopsInline() : 0;
        for (int i = 0; i < count; i++) {
            Member contact = chosen[i];
            if (contact != null) {
                speak(contact, i < exchanged, batch, hopsInline);
            }
        }
        local.observe(new Event.RoundBegan(count, batch.count()));
        if (batch.count() > 0) {
            rumours.age(batch.count(), spread.rounds(), local.state());
        }
        membership.told();
    }

    /** Returns whether there is news about members only. Then states hardly differ, and one exchange is enough. */
    private boolean onlyClaims() {
        return rumours.isEmpty() && membership.hot();
    }

    /** Returns whether the last round with digests was long enough ago. */
    private boolean digestDue(Spread spread) {
        long last = exchanges.openedNanos();
        return last == Long.MIN_VALUE || local.nowNanos() - last >= digestInterval(spread);
    }

    /**
     * Returns the least time between two rounds with digests. In a small swarm writers tell all others themselves.
     * While they go on writing, states always differ by what is on its way, so one exchange at a time is enough.
     */
    private long digestInterval(Spread spread) {
        if (!spread.direct() || rumours.fresh() == 0) {
            return settings.hotIntervalNanos();
        }
        boolean waits = exchanges.missing() > 0 && merger.streaming();
        return (waits ? PATIENCE : 1) * settings.intervalNanos();
    }

    /**
     * Returns the least time between two rounds that tell fresh news. A little news now and then does not wait. In a
     * stream, a round waits until a datagram is full. If datagrams wait at busy agents, round trips take longer, and
     * then fewer rounds tell more each.
     */
    private long newsInterval() {
        boolean streaming = merger.streaming();
        boolean little = News.of(rumours, 1, local).count() == rumours.size();
        if (little && !streaming) {
            return settings.newsIntervalNanos();
        }
        long least = little ? settings.hotIntervalNanos() : settings.newsIntervalNanos();
        return Math.max(least, contacts.roundTripNanos() / 2);
    }

    private void speak(Member contact, boolean digest, News batch, int hopsInline) {
        DatagramWriter datagram = local.open(contact.address());
        if (digest) {
            datagram.digest(exchanges.open(contact.id()));
        }
        membership.fill(datagram, batch.count() > 0 ? datagram.capacity() / 2 : datagram.capacity());
        batch.tell(contact.address(), datagram, hopsInline, local);
    }

    /**
     * Ends the exchanges of the last round, and learns how many datagrams are lost. Returns how many exchanges nobody
     * answered.
     */
    private int settle(Spread spread) {
        timer.passed(spread.rounds() + ROUNDS_AWAKE);
        int opened = exchanges.opened();
        if (opened == 0) {
            return 0;
        }
        int missing = exchanges.missing();
        if (missing > 0) {
            long waited = local.nowNanos() - exchanges.openedNanos();
            exchanges.eachMissing(peer -> contacts.missed(peer, waited));
            local.observe(new Event.ExchangesUnanswered(missing));
        }
        loss += 0.1f * ((float) missing / opened - loss);
        return missing;
    }

    private void plan(boolean listeners) {
        if (listeners && (rumours.fresh() > 0 || membership.fresh())) {
            timer.planSoon(newsInterval());
        } else if (listeners && (!rumours.isEmpty() || membership.hot())) {
            timer.planHot();
        } else if (contents.busy()) {
            timer.planAwake();
        } else {
            timer.planCalm();
        }
    }

    /**
     * Answers the digest of a peer. Everything else in its datagram has been handled before. Only the entries that both
     * sides share are compared.
     */
    public void answer(Message.Digest message, Reply reply, DatagramReader header) {
        boolean same = header.rootIs(local.root(reply.reach()));
        Agreement agreement = same ? Agreement.SAME : Agreement.DIFFERENT;
        local.host().answered(message.exchange(), header.sender(), agreement);
        reply.compared(message.exchange(), same);
        compared(same, header.sender(), reply.reach());
        if (!same) {
            explain(reply, header, false);
        }
    }

    /** Takes the answer that a peer holds the same state. */
    public void same(Message.Same message, Reply reply, DatagramReader header) {
        if (close(message.exchange(), header.sender(), Agreement.SAME)) {
            compared(true, header.sender(), reply.reach());
        }
    }

    /** Takes the answer that a peer holds another state. The entries that it sent along are merged already. */
    public void differs(Message.Differs message, Reply reply, DatagramReader header) {
        if (!close(message.exchange(), header.sender(), Agreement.DIFFERENT)) {
            return;
        }
        boolean mates = reply.reach() == Scope.GROUP;
        if (mates) {
            stir();
        }
        boolean same = header.rootIs(local.root(reply.reach()));
        compared(same, header.sender(), reply.reach());
        if (!same && !explain(reply, header, mates) && !merger.learnt(header)) {
            repair.begin(reply, header.sender());
        }
    }

    /**
     * Sends a peer the entries that lead from its state to this one. Returns false if the steps are not remembered.
     *
     * @param toldAlready whether this round has offered the peer the current rumours, so that they need not be sent
     *     again
     */
    private boolean explain(Reply reply, DatagramReader header, boolean toldAlready) {
        List<Entry> steps =
                local.state().since(header.root(), reply.reach(), local.tools().hasher());
        if (steps != null) {
            repair.give(reply, steps, toldAlready);
        }
        return steps != null;
    }

    private boolean close(int exchange, long peer, Agreement agreement) {
        long duration = local.nowNanos() - exchanges.openedNanos();
        if (exchanges.close(exchange, peer)) {
            contacts.answered(peer, duration);
        } else {
            duration = local.closeLink(exchange, peer);
        }
        if (duration >= 0) {
            local.host().exchanged(exchange, peer, agreement, duration);
        }
        return duration >= 0;
    }

    /** Compares digests with a peer whose datagram came for another reason. */
    public void met(DatagramReader header, Scope reach) {
        if (!merger.streaming()) { // in a stream they differ by what is on its way
            compared(reach == Scope.GROUP && header.rootIs(local.root()), header.sender(), reach);
        }
    }

    /** Learns from a member of the group whether it holds the same, and wakes up if it does not. */
    private void compared(boolean same, long peer, Scope reach) {
        if (same && witnesses != null) {
            witnesses.agreed(peer, reach);
        }
        if (reach != Scope.GROUP) {
            return;
        }
        if (same) {
            watermarks.agreed();
        } else {
            stir();
        }
        if (convergence != null) {
            convergence.met(peer, same, local.nowNanos());
        }
    }

    /**
     * Wakes up an agent that had backed off. It stays so if the difference is on its way to everyone, or if there is no
     * room for more entries.
     */
    private void stir() {
        if (!dissemination.isSpreading() && !merger.full()) {
            timer.stir();
        }
    }
}
