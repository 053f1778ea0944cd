package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.handover.Holding.Single;
import io.murmur.protocol.handover.Holding.Subtree;
import io.murmur.protocol.handover.Recipients.Recipient;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.HandoverMessage;
import io.murmur.protocol.wire.HandoverMessage.Answer;
import io.murmur.protocol.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Has a peer confirm everything that a leaving agent has. Subtrees with equal hashes are confirmed whole, so an agent
 * with nothing new needs one round trip. The peer requests the entries and values that it lacks, and is asked again.
 */
public final class Handover {
    private static final int REQUESTS_MAX = 4;
    /** Once a peer is requesting this many items, no others are sent until the next tick. */
    private static final int LACKING_MAX = 128;

    private static final int REFUSALS_MAX = 64;
    /** An agent with nothing new gives up once its live peers have been silent for this long. */
    private static final long SILENCE_NANOS = 5_000_000_000L;

    private final Gossip gossip;
    private final AgentContext local;
    private final Recipients recipients;
    /** Whether no peer was alive at the start. */
    private final boolean allDead;
    /** Whether its roster had a live peer at the start. */
    private final boolean hadMembers;

    /** Whether it is an ephemeral agent beside lasting ones. It then answers only for its own writes. */
    private final boolean isJob;

    private final long confirmedMillis;

    private final ArrayDeque<Holding> waiting = new ArrayDeque<>();
    private final List<Request> open = new ArrayList<>();
    /** What a peer is requesting. It is sent again at the next tick. */
    private final List<Holding> lacking = new ArrayList<>();
    /** What no peer can take. */
    private final List<Holding> stranded = new ArrayList<>();

    private long deadlineNanos;
    /** When a peer that stays last responded. */
    private long heardNanos;
    /** Whether the agent probably has something that its peers lack, and so waits for them until the deadline. */
    private boolean needed;

    private boolean responded;
    private boolean over;

    private record Request(int number, Recipient peer, Scope scope, List<Holding> holdings, long sentNanos) {}

    /** Prepares a handover, before the agent announces its departure. */
    public Handover(Gossip gossip, List<Address> seeds) {
        this.gossip = gossip;
        this.local = gossip.local();
        boolean joining = local.lifecycle() == Lifecycle.JOINING;
        boolean cutOff =
                joining || gossip.sync().isAbsenceKnown() || local.self().ephemeral();
        this.isJob = gossip.sync().reliesOnLasting();
        this.confirmedMillis = gossip.sync().confirmedMillis();
        this.recipients = new Recipients(local, gossip.extension(), cutOff ? seeds : List.of(), isJob);
        this.hadMembers = local.peers() > 0;
        this.allDead = !hadMembers && !joining && !gossip.extension().hasOtherGroups();
    }

    /** Starts the handover, after the agent's last write. */
    public void start(long withinNanos) {
        heardNanos = local.nowNanos();
        deadlineNanos = heardNanos + Math.min(withinNanos, Long.MAX_VALUE - heardNanos);
        addEntries(Scope.SWARM);
        addEntries(Scope.GROUP);
        gossip.forEachStoredValue(entry -> {
            waiting.add(new Single(entry, true));
            needed |= outlasts(entry) && hasRareValue(entry) && answersFor(entry);
        });
        needed &= recipients.anyKnown(Scope.SWARM); // seeds may not exist
        tick();
    }

    private void addEntries(Scope scope) {
        Subtree all = new Subtree(local.state().trie(), scope, 1, scope.half());
        boolean[] any = {false};
        all.forEach(entry -> {
            boolean unshared =
                    !needed && entry.owner() == local.id() && Version.millis(entry.version()) >= confirmedMillis;
            if ((unshared || !any[0]) && outlasts(entry)) {
                any[0] = true;
                needed |= unshared && !Holding.isInternal(entry);
            }
        });
        if (any[0]) {
            waiting.add(all);
        }
    }

    private boolean outlasts(Entry entry) {
        return Holding.outlasts(entry, gossip);
    }

    private boolean hasRareValue(Entry entry) {
        return entry.kind() == Kind.REFERENCE
                && (!gossip.contents().index().isEager(entry)
                        || gossip.contents().index().isUnsent(entry.reference()));
    }

    private boolean answersFor(Entry entry) {
        return !isJob
                || (entry.owner() == local.id()
                        && (Version.millis(entry.version()) >= confirmedMillis || hasRareValue(entry)));
    }

    public boolean isOver() {
        return over;
    }

    /** Ends the handover at the next tick. */
    public void cancel() {
        deadlineNanos = local.nowNanos();
    }

    /** Handles the timer: repeats what is unconfirmed, or gives up. */
    public void tick() {
        if (over) {
            return;
        }
        long timeoutNanos = local.timeoutNanos(gossip.settings().intervalNanos());
        for (Request request : List.copyOf(open)) {
            if (local.nowNanos() - request.sentNanos >= timeoutNanos) {
                open.remove(request);
                request.peer.onTimeout();
                lacking.addAll(request.holdings);
            }
        }
        lacking.reversed().forEach(waiting::addFirst);
        lacking.clear();
        advance();
        if (!over && (local.nowNanos() >= deadlineNanos || isFutile(timeoutNanos))) {
            end();
        } else if (!over) {
            local.schedule(gossip.settings().intervalNanos() / 2, Timer.token(Timer.HANDOVER, 0));
        }
    }

    /** Silent peers have probably stopped too, or have the state on their side of a partition. */
    private boolean isFutile(long timeoutNanos) {
        long silenceNanos = local.nowNanos() - heardNanos;
        return !needed && silenceNanos >= (allDead ? timeoutNanos : SILENCE_NANOS + local.patienceNanos());
    }

    private void advance() {
        while (!waiting.isEmpty() && open.size() < REQUESTS_MAX && lacking.size() < LACKING_MAX) {
            sendNext();
        }
        if (waiting.isEmpty() && open.isEmpty() && lacking.isEmpty()) {
            end();
        }
    }

    /** Sends the first holding, with those after it that go to the same peer. */
    private void sendNext() {
        Holding first = waiting.remove();
        if (isNeedless(first)) {
            return;
        }
        Recipient peer = first.refusers().size() < REFUSALS_MAX
                ? recipients.choose(first.scope(), onDemand(first), first.refusers())
                : null;
        if (peer == null) {
            stranded.add(first);
            return;
        }
        List<Holding> batch = new ArrayList<>(List.of(first));
        while (batch.size() < HandoverMessage.ITEMS_MAX && !waiting.isEmpty() && goTogether(first, waiting.element())) {
            Holding next = waiting.remove();
            if (!isNeedless(next)) {
                batch.add(next);
            }
        }
        send(new Request((int) local.nonce(), peer, first.scope(), batch, local.nowNanos()));
    }

    private boolean isNeedless(Holding holding) {
        return holding instanceof Single single && !outlasts(single.entry());
    }

    private boolean goTogether(Holding one, Holding other) {
        return one.scope() == other.scope()
                && one.refusers().equals(other.refusers())
                && onDemand(one) == null
                && onDemand(other) == null;
    }

    /** Returns the entry of a value that is too large for eager fetches, or null. */
    private @Nullable Entry onDemand(Holding holding) {
        return holding instanceof Single(Entry entry, boolean withValue, var _)
                        && withValue
                        && !gossip.contents().index().isEager(entry)
                ? entry
                : null;
    }

    private void send(Request request) {
        open.add(request);
        List<HandoverMessage.Item> items = request.holdings.stream()
                .map(holding -> holding.item(local.tools().hasher()))
                .toList();
        DatagramWriter datagram = local.open(request.peer.address, request.scope);
        datagram.write(new HandoverMessage.Request(request.number, items).wrap());
        if (!request.peer.handsOver) {
            datagram.write(new Message.Digest(request.number)); // see onCompared
        }
        local.sendRequest(request.peer.address, datagram);
    }

    public void onResponse(HandoverMessage.Response response, DatagramReader header) {
        Request request = take(response.number(), header);
        if (request == null) {
            return;
        }
        request.peer.handsOver = true;
        if (response.answers().size() == request.holdings.size()) {
            onAnswers(request, response.answers(), header);
        } else {
            request.peer.leaving = true;
            request.holdings.reversed().forEach(waiting::addFirst);
            advance();
        }
    }

    /**
     * Handles the response to a digest. A release before 0.8 responds only to that part of a request, so what its root
     * does not confirm is counted as for a write with copies.
     */
    public void onCompared(int exchange, boolean same, DatagramReader header) {
        Request request = take(exchange, header);
        if (request != null) {
            List<Answer> answers = request.holdings.stream()
                    .map(holding -> infer(holding, same, request.peer))
                    .toList();
            onAnswers(request, answers, header);
        }
    }

    private Answer infer(Holding holding, boolean sameRoot, Recipient peer) {
        if (!(holding instanceof Single(Entry entry, boolean withValue, var _))) {
            return sameRoot ? Answer.STORED : Answer.LACKING;
        }
        if (onDemand(holding) != null && peer.id != entry.owner()) {
            return Answer.REFUSED;
        }
        boolean stored = (sameRoot && !withValue) || gossip.replicas().count(entry, 2) >= 2;
        return stored ? Answer.STORED : Answer.LACKING;
    }

    private @Nullable Request take(int number, DatagramReader header) {
        for (Request request : open) {
            if (request.number == number && request.peer.is(header.sender())) {
                open.remove(request);
                return request;
            }
        }
        return null;
    }

    private void onAnswers(Request request, List<Answer> answers, DatagramReader header) {
        request.peer.onResponse();
        responded = true;
        heardNanos = local.nowNanos();
        for (int i = answers.size() - 1; i >= 0; i--) {
            Holding holding = request.holdings.get(i);
            switch (answers.get(i)) {
                case STORED -> {}
                case LACKING -> onLacking(holding, request.peer, header.watermark());
                case REFUSED -> {
                    holding.refusers().add(request.peer);
                    waiting.addFirst(holding);
                }
            }
        }
        advance();
    }

    private void onLacking(Holding holding, Recipient peer, long watermark) {
        switch (holding) {
            case Subtree subtree -> subtree.split().reversed().forEach(waiting::addFirst);
            case Single single
            when single.entry().isTombstone() && single.entry().version() <= watermark -> {}
            case Single single -> {
                lacking.add(single);
                needed |= peer.handsOver && !Holding.isInternal(single.entry());
            }
        }
    }

    private void end() {
        over = true;
        open.forEach(request -> stranded.addAll(request.holdings));
        stranded.addAll(lacking);
        stranded.addAll(waiting);
        Set<Entry> atRisk = new LinkedHashSet<>();
        stranded.forEach(holding -> holding.forEach(entry -> {
            if (outlasts(entry) && answersFor(entry)) {
                atRisk.add(entry);
            }
        }));
        Obstacle obstacle = obstacle(atRisk);
        open.clear();
        lacking.clear();
        waiting.clear();
        stranded.clear();
        local.observe(new HandedOver(List.copyOf(atRisk), obstacle));
    }

    private Obstacle obstacle(Set<Entry> atRisk) {
        if (atRisk.stream().map(Entry::scope).distinct().noneMatch(recipients::anyKnown)) {
            return hadMembers && atRisk.stream().anyMatch(this::isUnsent) ? Obstacle.PEERS_LEFT : Obstacle.NONE;
        }
        if (stranded.stream().anyMatch(holding -> !holding.refusers().isEmpty())) {
            return Obstacle.FULL;
        }
        return responded && local.nowNanos() - heardNanos < SILENCE_NANOS ? Obstacle.DEADLINE : Obstacle.UNREACHABLE;
    }

    /** Returns whether an application wrote an entry here, and no peer can have it. */
    private boolean isUnsent(Entry entry) {
        return entry.owner() == local.id()
                && !Holding.isInternal(entry)
                && (entry.version() > gossip.sync().heardVersion()
                        || (entry.kind() == Kind.REFERENCE
                                && gossip.contents().index().isUnsent(entry.reference())));
    }
}
