package io.murmur.protocol.gossip;

import io.murmur.protocol.gossip.ContentFetch.Purpose;
import io.murmur.protocol.gossip.ContentFetch.Source;
import io.murmur.protocol.gossip.ContentRoutes.Trail;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fetches large values, whose entries carry only a hash and a length. The bytes are verified against the hash, and
 * stored by the host. Concurrent fetches are bounded.
 *
 * <p>Within a group, a value is requested from its owner or a random member. In a tree, a swarm-scoped value follows
 * {@link ContentRoutes}: an agent that lacks it fetches it on request, and passes each part on as it arrives.
 */
public final class ContentFetcher {
    /** The maximum number of fetches for this agent itself. */
    private static final int OPEN_MAX = 16;
    /** In a tree, eager fetches leave capacity for reads. The others wait for their turn. */
    private static final int EAGER_MAX = 8;
    /** The maximum number of fetches, including those for other agents. */
    private static final int ALL_MAX = 64;
    /** The maximum number of failovers without progress. */
    private static final int FAILOVERS_MAX = 12;
    /** In a tree, a failover crosses groups, so a source may leave this many requests unanswered. */
    private static final int TIMEOUTS_MAX = 3;
    /** How long a source may itself be waiting for the next part, in intervals. */
    private static final int PATIENCE_INTERVALS = 50;
    /**
     * How long a failed fetch is not repeated for other agents, and how long a value that the host does not store stays
     * available to them, in intervals.
     */
    private static final int HOLD_INTERVALS = 10;

    private static final int TICKS_PER_INTERVAL = 4;
    /** Sent in place of a part that has yet to arrive. It is too short to be taken for one. */
    private static final Bytes PLACEHOLDER = Bytes.of(new byte[1]);

    private final AgentContext local;
    private final GossipSettings settings;
    private final Extension extension;
    private List<ContentFetch> fetches = List.of();
    private @Nullable QueryResponses responses;
    /** Null until an agent in a tree lacks a value. */
    private @Nullable ContentRoutes routes;

    private boolean ticking;

    ContentFetcher(AgentContext local, GossipSettings settings, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.extension = extension;
    }

    /**
     * Starts fetching the large value of a new {@link Kind#REFERENCE}, if it is within the size limit for eager fetches.
     *
     * @param from the agent that passed the entry on
     */
    void applied(Entry entry, Address from) {
        if (local.content(entry.reference()) != null) {
            return;
        }
        boolean eager = entry.referenceBytes() <= settings.contentBytesMax();
        if (isRouted(entry)) {
            routes().add(entry, from);
            if (eager) {
                routes().enqueue(entry.reference());
                startBacklog();
            }
        } else if (eager) {
            start(entry, Purpose.EAGER);
        }
    }

    /** Handles a reference in the initial state, so that other agents can get its value through this one. */
    void restored(Entry entry) {
        if (isRouted(entry) && local.content(entry.reference()) == null) {
            routes().add(entry, null);
        }
    }

    private boolean isRouted(Entry entry) {
        return entry.scope() == Scope.SWARM && extension.formsGroups();
    }

    private void startBacklog() {
        while (routes != null && countOwn() < EAGER_MAX) {
            Entry next = routes.dequeue();
            if (next == null) {
                return;
            }
            start(next, Purpose.EAGER);
        }
    }

    /**
     * Fetches the value that an entry refers to. The result is reported as {@link Event.ContentFetched} or
     * {@link Event.ContentMissing}.
     *
     * @return false if too many fetches are in flight, the value is too large, or there is no peer
     */
    public boolean fetch(Entry entry) {
        return start(entry, Purpose.READ);
    }

    /** Fetches an agent's public key, like {@link #fetch(Entry)}. See {@link PublicKeyContent}. */
    public boolean fetchKey(long agent) {
        Member member = local.roster().find(agent);
        boolean elsewhere =
                extension.formsGroups() && (member == null || !member.status().live());
        return start(PublicKeyContent.of(agent), PublicKeyContent.BYTES, agent, elsewhere, Purpose.READ);
    }

    private boolean start(Entry entry, Purpose purpose) {
        boolean started = start(entry.reference(), entry.referenceBytes(), entry.owner(), isRouted(entry), purpose);
        ContentFetch fetch = find(entry.reference());
        if (fetch != null && fetch.span == null) {
            fetch.span = local.tracer().start(local.id(), local.nowNanos(), entry);
        }
        return started;
    }

    private boolean start(Hash content, long bytes, long owner, boolean routed, Purpose purpose) {
        if (local.content(content) != null) {
            return true;
        }
        ContentFetch known = find(content);
        if (known != null) {
            upgrade(known, purpose);
            return true;
        }
        boolean own = purpose.compareTo(Purpose.EAGER) >= 0;
        if (bytes > DatagramLayout.TOTAL_MAX || !(own ? countOwn() < OPEN_MAX : hasRoomToRelay(bytes))) {
            return false;
        }
        Reassembly assembly = new Reassembly((int) bytes, Reassembly.WINDOW, local.nowNanos());
        ContentFetch fetch = new ContentFetch(content, owner, routed, purpose, assembly);
        if (!chooseFirstSource(fetch)) {
            return false;
        }
        if (fetches.isEmpty()) {
            fetches = new ArrayList<>(1);
        }
        fetches.add(fetch);
        scheduleTick();
        return true;
    }

    private void upgrade(ContentFetch fetch, Purpose purpose) {
        if (purpose.compareTo(fetch.purpose) > 0) {
            fetch.purpose = purpose;
        }
        if (fetch.assembly.isComplete() && purpose.compareTo(Purpose.EAGER) >= 0) {
            local.observe(new Event.ContentFetched(fetch.content, fetch.assembly.bytes()));
        }
    }

    private int countOwn() {
        int own = 0;
        for (ContentFetch fetch : fetches) {
            own += fetch.isOwn() && !fetch.assembly.isComplete() ? 1 : 0;
        }
        return own;
    }

    /** Bounds the memory that other agents' requests can take, to half of what the state may take. */
    private boolean hasRoomToRelay(long bytes) {
        long total = bytes;
        for (ContentFetch fetch : fetches) {
            total += fetch.isOwn() ? 0 : fetch.assembly.total();
        }
        Limits limits = local.state().limits();
        return fetches.size() < ALL_MAX && total <= Math.min(limits.stateBytesMax(), limits.memoryBytesMax()) / 2;
    }

    private boolean chooseFirstSource(ContentFetch fetch) {
        if (!fetch.routed) {
            return use(fetch, ownerOrRandomPeer(fetch.owner));
        }
        if (fetch.purpose == Purpose.RELAY) {
            return useUpstream(fetch);
        }
        return fetch.content.equals(PublicKeyContent.of(fetch.owner)) ? useOwner(fetch) : useNextOnRoute(fetch);
    }

    private boolean use(ContentFetch fetch, @Nullable Source source) {
        if (source != null) {
            fetch.use(source, local.nowNanos());
        }
        return source != null;
    }

    private boolean useUpstream(ContentFetch fetch) {
        fetch.upstream = use(fetch, routes().upstream(fetch.content));
        return fetch.upstream;
    }

    private boolean useNextOnRoute(ContentFetch fetch) {
        while (fetch.failovers++ <= FAILOVERS_MAX) {
            if (use(fetch, routes().next(fetch))) {
                return true;
            }
        }
        // Locating the owner involves every group, so only a reader does it.
        return fetch.purpose == Purpose.READ && fetch.owner != local.id() && !fetch.lastResort && useOwner(fetch);
    }

    private boolean useOwner(ContentFetch fetch) {
        fetch.lastResort = true;
        fetch.upstream = false;
        fetch.failovers = FAILOVERS_MAX + 1;
        fetch.use(routes().owner(fetch), local.nowNanos());
        return fetch.source != null || routes().isLocating(fetch);
    }

    private ContentRoutes routes() {
        ContentRoutes known = routes;
        if (known == null) {
            known = new ContentRoutes(local, extension.links());
            routes = known;
        }
        return known;
    }

    public QueryResponses responses() {
        QueryResponses known = responses;
        if (known == null) {
            known = new QueryResponses(local);
            responses = known;
        }
        return known;
    }

    /** Resends a query response. The response to any other id, such as a challenge, is an empty chunk. */
    public void serveResponse(Message.Fetch request, Reply reply) {
        serve(request, responses == null ? null : responses.find(request.content()), reply);
    }

    /** Responds with one window of chunks, or as many as the send budget allows. The peer requests the rest. */
    public void serve(Message.Fetch request, Reply reply) {
        serve(request, local.content(request.content()), reply);
    }

    private void serve(Message.Fetch request, @Nullable Bytes content, Reply reply) {
        if (content != null && request.offset() < content.length()) {
            sendWindow(request, content, content.length(), reply);
        } else if (content != null || !relay(request, reply)) {
            reply.add(new Message.Chunk(request.content(), 0, 0, Bytes.NONE));
        }
    }

    /** Sends the parts of a window that are within the first {@code available} bytes. Returns the next offset. */
    private static int sendWindow(Message.Fetch request, Bytes content, int available, Reply reply) {
        int at = request.offset();
        for (int sent = 0; at < available && sent < Reassembly.WINDOW && reply.acceptsEntries(); sent++) {
            Bytes part = content.part(at, Math.min(Reassembly.PART_BYTES, available - at));
            reply.add(new Message.Chunk(request.content(), content.length(), at, part));
            at += part.length();
        }
        return at;
    }

    /**
     * Serves a value that the host does not store: sends the parts that have arrived, and a placeholder for the next.
     * Returns false if the peer must ask another agent.
     */
    private boolean relay(Message.Fetch request, Reply reply) {
        Trail trail = routes == null ? null : routes.find(request.content());
        long length = trail == null ? 0 : trail.entry.referenceBytes();
        // A request for the last byte comes from a writer that counts replicas, which a relay is not.
        if (trail == null || request.offset() % Reassembly.PART_BYTES != 0 || request.offset() >= length - 1) {
            return false;
        }
        Purpose purpose = reply.reach() == Scope.GROUP ? Purpose.SHARE : Purpose.RELAY;
        boolean started = (find(request.content()) != null || hasElapsed(trail.failedNanos, HOLD_INTERVALS))
                && start(trail.entry, purpose);
        ContentFetch fetch = started ? find(request.content()) : null;
        if (fetch == null || fetch.assembly.total() != length) {
            return false;
        }
        Reassembly assembly = fetch.assembly;
        int end = request.offset() + Reassembly.WINDOW * Reassembly.PART_BYTES;
        if (assembly.isComplete()) {
            fetch.activeNanos = local.nowNanos();
        } else if (assembly.received() <= request.offset() && purpose == Purpose.RELAY && !mayKeepWaiting(fetch)) {
            return false;
        }
        int next = sendWindow(request, assembly.bytes(), assembly.received(), reply);
        if (next >= assembly.received() && next < Math.min(end, length - 1) && reply.acceptsEntries()) {
            reply.add(new Message.Chunk(fetch.content, (int) length, next, PLACEHOLDER));
        }
        return true;
    }

    /**
     * Returns whether an agent downstream may wait for this fetch. It must not if the fetch waits for this group's
     * gateway, which may be waiting for that agent.
     */
    private boolean mayKeepWaiting(ContentFetch fetch) {
        boolean inGroup = fetch.source != null && fetch.source.reach() == Scope.GROUP;
        return fetch.upstream || !hasElapsed(fetch.progressNanos, TIMEOUTS_MAX) || (inGroup && useUpstream(fetch));
    }

    private boolean hasElapsed(long sinceNanos, int intervals) {
        return local.nowNanos() - sinceNanos >= intervals * local.timeoutNanos(settings.intervalNanos());
    }

    /** Handles a chunk, which is empty if the peer does not have the content. */
    public void onChunk(Message.Chunk message, Reply reply) {
        ContentFetch fetch = find(message.content());
        Source source = fetch == null || fetch.assembly.isComplete() ? null : fetch.source;
        if (fetch == null || source == null || !source.address().equals(reply.to())) {
            return;
        }
        if (message.total() != fetch.assembly.total()) {
            failOver(fetch);
            return;
        }
        fetch.timeouts = 0;
        if (fetch.assembly.accept(message.offset(), message.part(), local.nowNanos())) {
            reply.add(new Message.Fetch(fetch.content, fetch.assembly.received()));
        } else if (fetch.routed && message.part().length() == PLACEHOLDER.length()) {
            fetch.polling = true;
        }
        fetch.recordProgress(local.nowNanos());
        if (fetch.assembly.isComplete()) {
            finish(fetch);
        }
    }

    /** Completes a fetch if the bytes match the hash. Otherwise discards them and starts over with another peer. */
    private void finish(ContentFetch fetch) {
        Bytes bytes = fetch.assembly.bytes();
        byte[] array = bytes.toArray();
        Hasher hasher = local.tools().hasher();
        if (!hasher.value(array, 0, array.length).equals(fetch.content)
                && !PublicKeyContent.is(fetch.content, array, hasher)) {
            fetch.assembly = new Reassembly(array.length, Reassembly.WINDOW, local.nowNanos());
            failOver(fetch);
            return;
        }
        // A value above the eager limit stays only at its readers, and at the root of their groups.
        if (fetch.isOwn()
                || array.length <= settings.contentBytesMax()
                || (fetch.purpose == Purpose.SHARE && routes().isRoot(fetch))) {
            local.observe(new Event.ContentFetched(fetch.content, bytes, fetch.endSpan(local.nowNanos())));
        }
        if (!fetch.routed || local.content(fetch.content) != null || fetches.size() >= ALL_MAX) {
            fetches.remove(fetch);
        }
        startBacklog();
    }

    /** Handles the timer: polls the sources that are waiting themselves, and fails over the fetches that stalled. */
    public void fire() {
        ticking = false;
        for (ContentFetch fetch : List.copyOf(fetches)) {
            if (fetch.assembly.isComplete()) {
                if (hasElapsed(fetch.activeNanos, HOLD_INTERVALS)) {
                    fetches.remove(fetch);
                }
            } else if (!retry(fetch)) {
                failOver(fetch);
            }
        }
        startBacklog();
        scheduleTick();
    }

    /** Repeats a request if that is due. Returns false if the source has failed. */
    private boolean retry(ContentFetch fetch) {
        if (fetch.source == null) {
            return useOwner(fetch);
        }
        if (fetch.polling) {
            fetch.polling = false;
            fetch.assembly.restartTimeout(local.nowNanos());
        } else if (!fetch.assembly.timeoutElapsed(local.nowNanos(), local.timeoutNanos(settings.intervalNanos()))) {
            return true;
        } else if (!fetch.routed || ++fetch.timeouts >= (fetch.lastResort ? FAILOVERS_MAX : TIMEOUTS_MAX)) {
            return false;
        }
        fetch.due = true;
        return !hasElapsed(fetch.activeNanos, PATIENCE_INTERVALS);
    }

    private void scheduleTick() {
        if (!ticking && !fetches.isEmpty()) {
            ticking = true;
            local.schedule(settings.intervalNanos() / TICKS_PER_INTERVAL, Timer.token(Timer.CONTENT, 0));
        }
    }

    /** Sends the requests that were queued during the current input. */
    public void sendRequests() {
        for (int i = 0; i < fetches.size(); i++) {
            ContentFetch fetch = fetches.get(i);
            Source source = fetch.source;
            if (fetch.due && source != null) {
                fetch.due = false;
                Message request = new Message.Fetch(fetch.content, fetch.assembly.received());
                local.send(source.address(), request, source.reach());
            }
        }
    }

    /** Continues a fetch with another source, or ends it. Within a group, every second failover goes to the owner. */
    private void failOver(ContentFetch fetch) {
        boolean continues = fetch.routed
                ? fetch.purpose != Purpose.RELAY && useNextOnRoute(fetch)
                : fetch.failovers < FAILOVERS_MAX
                        && use(fetch, fetch.failovers++ % 2 == 0 ? randomPeer() : ownerOrRandomPeer(fetch.owner));
        if (continues) {
            // The next source gets time to fetch the value itself, before the failovers are used up.
            fetch.polling = fetch.routed;
            fetch.due = !fetch.routed;
            return;
        }
        fetches.remove(fetch);
        Trail trail = fetch.routed ? routes().find(fetch.content) : null;
        if (trail != null) {
            trail.failedNanos = local.nowNanos();
        }
        if (fetch.isOwn()) {
            local.observe(new Event.ContentMissing(fetch.content, fetch.endSpan(local.nowNanos())));
        }
    }

    private @Nullable Source ownerOrRandomPeer(long id) {
        Member owner = id == local.id() ? null : local.roster().find(id);
        return owner != null && owner.status().live() ? new Source(owner.address(), Scope.GROUP) : randomPeer();
    }

    private @Nullable Source randomPeer() {
        Member peer = local.randomPeer();
        return peer == null ? null : new Source(peer.address(), Scope.GROUP);
    }

    private @Nullable ContentFetch find(Hash content) {
        for (ContentFetch fetch : fetches) {
            if (fetch.content.equals(content)) {
                return fetch;
            }
        }
        return null;
    }
}
