package io.murmur.protocol.gossip;

import io.murmur.protocol.event.QueryHeader;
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
 * Runs push-pull gossip rounds. In each round the agent opens an exchange with k peers: it sends a digest and
 * piggybacks its rumours. The peer responds whether the roots match. If they differ, each side searches its lineage for
 * the other's root and sends only the missing entries. If neither finds it, {@link Repair} compares the Merkle tries.
 */
public final class Gossip {
    /** The hop count of an entry received by repair. */
    static final int HOPS_UNKNOWN = 255;

    /** The number of peers for which latency and loss are tracked. */
    private static final int PEERS = 256;

    private static final int PEERS_IN_GROUP = 32;
    /** The number of rounds that an agent stays active after its rumours should have reached every peer. */
    private static final int ROUNDS_AWAKE = 2;
    /** The response timeout under load, in gossip intervals. */
    private static final int TIMEOUT_INTERVALS = 5;

    private final AgentContext local;
    private final GossipSettings settings;
    private final Piggyback membership;
    private final Extension extension;
    private final Dissemination dissemination;
    private final RoundTimer timer;
    private final PeerSelector contacts;
    private final Exchanges exchanges;
    private final RumourQueue rumours = new RumourQueue();
    private final Repair repair;
    private final EntryMerger merger;
    private final Watermarks watermarks;
    private final ContentFetcher contents;
    private final @Nullable Convergence convergence;

    /** Null until the application first requests a replica count. */
    private @Nullable ReplicaCounter replicas;

    private float loss;

    public Gossip(AgentContext local, GossipSettings settings, Piggyback membership, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.membership = membership;
        this.extension = extension;
        this.dissemination = extension.dissemination();
        this.timer = new RoundTimer(local, settings);
        this.contacts = new PeerSelector(local, settings, extension.formsGroups() ? PEERS_IN_GROUP : PEERS);
        this.exchanges = new Exchanges(local);
        this.watermarks = new Watermarks(local, settings, extension);
        this.contents = new ContentFetcher(local, settings, extension);
        this.convergence = settings.convergenceSamples() > 0 ? new Convergence(settings.convergenceSamples()) : null;
        this.merger = new EntryMerger(local, settings, rumours, watermarks, contents, convergence, extension);
        this.repair = new Repair(local, settings, rumours, merger, watermarks, dissemination);
    }

    public Repair repair() {
        return repair;
    }

    public ContentFetcher contents() {
        return contents;
    }

    /** Returns the convergence estimator, or null if sampling is disabled. */
    public @Nullable Convergence convergence() {
        return convergence;
    }

    public ReplicaCounter replicas() {
        ReplicaCounter known = replicas;
        if (known == null) {
            known = new ReplicaCounter(local, extension.links());
            replicas = known;
        }
        return known;
    }

    /** Handles a fragment of an entry. */
    public void onFragment(Message.Fragment message, Reply reply, DatagramReader header) {
        if (replicas != null) {
            replicas.confirm(message, header.sender());
        }
        repair.onFragment(message, reply, header);
    }

    /** Handles a chunk of a large value, or a query response. */
    public void onChunk(Message.Chunk message, Reply reply, long sender) {
        if (QueryHeader.isResponse(message.content())) {
            contents.responses().onResponse(message, sender, reply);
            return;
        }
        if (replicas != null) {
            replicas.confirm(message, sender);
        }
        contents.onChunk(message, reply);
    }

    public EntryMerger merger() {
        return merger;
    }

    /** Touches the objects that an exchange needs, to load them into the CPU cache. The result is meaningless. */
    public int prefetch() {
        return exchanges.prefetch()
                + rumours.size()
                + watermarks.prefetch()
                + (merger.expirer() == null ? 0 : 1)
                + (int) contacts.roundTripNanos()
                + (timer.backedOff() ? 1 : 0);
    }

    /** Schedules the first round. */
    public void start() {
        merger.restored();
        timer.start();
    }

    /** Backs off fully. Called before {@link #start} if all peers are known to have the same state. */
    public void backOff() {
        timer.backOff();
    }

    /** Expedites the next round and ends any back-off. The round runs as soon as the minimum spacing allows. */
    public void expedite() {
        timer.expedite(updateInterval());
    }

    /**
     * Handles the timer of a poll for a higher watermark.
     *
     * @param deadSinceMillis the earliest time of death among the dead members, or {@link Long#MAX_VALUE}
     */
    public void onWatermarkTimer(long deadSinceMillis) {
        watermarks.fire(repair, deadSinceMillis);
    }

    /** Records a system suspend. */
    public void slept(long nanos) {
        watermarks.slept(nanos);
    }

    /**
     * Expedites the next round for new membership claims. Back-off continues, because claims do not change the state.
     */
    public void expediteClaims() {
        timer.bringForward(updateInterval());
    }

    /** Returns whether any rumour has not been sent yet. */
    public boolean fresh() {
        return rumours.fresh() > 0;
    }

    /** Returns whether a write can be accepted. Applies back-pressure when too many rumours are unsent. */
    public boolean ready() {
        return (rumours.fresh() < settings.newsMax() && dissemination.acceptsWrites()) || local.peers() == 0;
    }

    /** Applies and disseminates a local write. */
    public void wrote(Entry entry, @Nullable CreationContext context) {
        merger.wrote(entry, context);
        if (!dissemination.wrote(entry)) {
            rumours.add(entry, 0);
        }
    }

    /** Runs a round, unless the timer is stale. */
    public void round(long firedTurn) {
        if (!timer.isDue(firedTurn)) {
            return;
        }
        int peers = local.peers();
        if (dissemination.isSpreading() && timer.resumeBackOff(dissemination.travelNanos())) {
            scheduleNext(peers > 0);
            return;
        }
        if (peers > 0 && !dissemination.allowsRound()) {
            timer.roundStarted(); // otherwise the pending rumours would expedite the next round immediately
            timer.scheduleHot();
            return;
        }
        if (peers > 0) {
            sendRound(peers);
        } else {
            rumours.clear();
            timer.roundSkipped();
        }
        repair.tick();
        watermarks.raise();
        scheduleNext(peers > 0);
    }

    private void sendRound(int peers) {
        timer.roundStarted();
        boolean updates = !rumours.isEmpty() || membership.hot();
        Spread spread = Spread.of(settings.fanout(), peers, loss);
        boolean digest = digestDue(spread);
        int missed = digest ? closeExchanges(spread) : 0;
        int wanted = updates || !timer.backedOff() ? spread.contactsAfter(missed) : 1;
        if (digest) {
            exchanges.startRound(wanted, local.nowNanos());
        }
        boolean singleExchange = merger.streaming() || (missed == 0 && onlyClaims());
        int exchanged = !digest ? 0 : singleExchange ? 1 : wanted;
        @Nullable Member[] chosen = new Member[wanted];
        int count = contacts.choose(chosen, wanted);
        RumourBatch batch = RumourBatch.of(rumours, settings.datagramsPerContact(), local);
        int hopsInline = batch.count() > 0 ? spread.hopsInline() : 0;
        for (int i = 0; i < count; i++) {
            Member contact = chosen[i];
            if (contact != null) {
                sendTo(contact, i < exchanged, batch, hopsInline);
            }
        }
        local.observe(new Event.RoundStarted(count, batch.count()));
        if (batch.count() > 0) {
            rumours.age(batch.count(), spread.rounds(), local.state());
        }
        membership.onRoundSent();
    }

    /** Returns whether only membership claims are pending. States rarely differ then, so one exchange is enough. */
    private boolean onlyClaims() {
        return rumours.isEmpty() && membership.hot();
    }

    /** Returns whether this round should send digests. */
    private boolean digestDue(Spread spread) {
        long last = exchanges.openedNanos();
        return last == Long.MIN_VALUE || local.nowNanos() - last >= digestInterval(spread);
    }

    /**
     * Returns the minimum time between rounds with digests. In a small swarm a writer pushes to every member. During
     * sustained writes states always differ by what is in flight, so digests are sent less often.
     */
    private long digestInterval(Spread spread) {
        if (!spread.direct() || rumours.fresh() == 0) {
            return settings.hotIntervalNanos();
        }
        boolean waits = exchanges.missing() > 0 && merger.streaming();
        return (waits ? TIMEOUT_INTERVALS : 1) * settings.intervalNanos();
    }

    /**
     * Returns the minimum time between rounds with fresh rumours. Occasional updates go out promptly; in a stream they
     * are batched until a datagram is full. When peers are overloaded, round trips grow, which makes rounds less
     * frequent and batches larger.
     */
    private long updateInterval() {
        boolean streaming = merger.streaming();
        boolean fitsOneDatagram = RumourBatch.of(rumours, 1, local).count() == rumours.size();
        if (fitsOneDatagram && !streaming) {
            return settings.newsIntervalNanos();
        }
        long minimum = fitsOneDatagram ? settings.hotIntervalNanos() : settings.newsIntervalNanos();
        return Math.max(minimum, contacts.roundTripNanos() / 2);
    }

    private void sendTo(Member contact, boolean digest, RumourBatch batch, int hopsInline) {
        DatagramWriter datagram = local.open(contact.address());
        if (digest) {
            datagram.digest(exchanges.open(contact.id()));
        }
        membership.fill(datagram, batch.count() > 0 ? datagram.capacity() / 2 : datagram.capacity());
        batch.send(contact.address(), datagram, hopsInline, local);
    }

    /** Closes the previous round's exchanges and updates the loss estimate. Returns how many timed out. */
    private int closeExchanges(Spread spread) {
        timer.roundCompleted(spread.rounds() + ROUNDS_AWAKE);
        int opened = exchanges.opened();
        if (opened == 0) {
            return 0;
        }
        int missing = exchanges.missing();
        if (missing > 0) {
            long waited = local.nowNanos() - exchanges.openedNanos();
            exchanges.forEachMissing(peer -> contacts.onTimeout(peer, waited));
            local.observe(new Event.ExchangesTimedOut(missing));
        }
        loss += 0.1f * ((float) missing / opened - loss);
        return missing;
    }

    private void scheduleNext(boolean hasPeers) {
        if (hasPeers && (rumours.fresh() > 0 || membership.fresh())) {
            timer.scheduleSoon(updateInterval());
        } else if (hasPeers && (!rumours.isEmpty() || membership.hot())) {
            timer.scheduleHot();
        } else {
            timer.scheduleIdle();
        }
    }

    /** Responds to a digest, after the rest of its datagram has been handled. Compares only the shared scope. */
    public void onDigest(Message.Digest message, Reply reply, DatagramReader header) {
        boolean same = header.rootIs(local.root(reply.reach()));
        Agreement agreement = same ? Agreement.SAME : Agreement.DIFFERENT;
        local.host().digestHandled(message.exchange(), header.sender(), agreement);
        reply.compared(message.exchange(), same);
        compared(same, header.sender(), reply.reach());
        if (!same) {
            sendDelta(reply, header, false);
        }
    }

    /** Handles the response that the roots match. */
    public void onSame(Message.Same message, Reply reply, DatagramReader header) {
        if (!watermarks.onResponse(message.exchange(), header, reply)
                && close(message.exchange(), header.sender(), Agreement.SAME)) {
            compared(true, header.sender(), reply.reach());
            watermarks.onSame(header, reply.reach());
        }
    }

    /** Handles the response that the roots differ. Any entries in the same datagram are already merged. */
    public void onDiffers(Message.Differs message, Reply reply, DatagramReader header) {
        if (watermarks.onResponse(message.exchange(), header, reply)
                || !close(message.exchange(), header.sender(), Agreement.DIFFERENT)) {
            return;
        }
        boolean sameGroup = reply.reach() == Scope.GROUP;
        if (sameGroup) {
            wake();
        }
        boolean same = header.rootIs(local.root(reply.reach()));
        compared(same, header.sender(), reply.reach());
        if (!same && !sendDelta(reply, header, sameGroup) && !merger.appliedAny(header)) {
            repair.start(reply, header.sender());
        }
    }

    /**
     * Sends the delta from the peer's state to this one. Returns false if the peer's root is not in the lineage.
     *
     * @param rumoursSent whether this round already sent the current rumours to the peer
     */
    private boolean sendDelta(Reply reply, DatagramReader header, boolean rumoursSent) {
        List<Entry> steps =
                local.state().since(header.root(), reply.reach(), local.tools().hasher());
        if (steps != null) {
            repair.sendDelta(reply, steps, rumoursSent);
        }
        return steps != null;
    }

    private boolean close(int exchange, long peer, Agreement agreement) {
        long duration = local.nowNanos() - exchanges.openedNanos();
        if (exchanges.close(exchange, peer)) {
            contacts.onResponse(peer, duration);
        } else {
            duration = local.closeLink(exchange, peer);
        }
        if (duration >= 0) {
            local.host().exchanged(exchange, peer, agreement, duration);
        }
        return duration >= 0;
    }

    /** Compares roots with a peer, using the header of a probe or its ack. */
    public void compareRoots(DatagramReader header, Scope reach) {
        if (!merger.streaming()) { // in a stream, roots always differ by what is in flight
            compared(reach == Scope.GROUP && header.rootIs(local.root()), header.sender(), reach);
        }
    }

    /** Records the result of a root comparison. A mismatch within the group ends any back-off. */
    private void compared(boolean same, long peer, Scope reach) {
        if (same && replicas != null) {
            replicas.agreed(peer, reach);
        }
        if (reach != Scope.GROUP) {
            return;
        }
        if (same) {
            watermarks.agreed();
        } else {
            wake();
        }
        if (convergence != null) {
            convergence.sample(peer, same, local.nowNanos());
        }
    }

    /** Ends any back-off, unless the difference is probably in flight or the state is full. */
    private void wake() {
        if (!dissemination.isSpreading() && !merger.full()) {
            timer.wake();
        }
    }
}
