package io.murmur.protocol.gossip;

import io.murmur.protocol.gossip.ContentFetch.Purpose;
import io.murmur.protocol.gossip.ContentFetch.Source;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.transfer.Reassembly;
import io.murmur.protocol.transfer.Windows;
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
 * <p>{@link ContentIndex} decides what to fetch, and {@link ContentRoutes} from where. In a tree, an agent that lacks a
 * swarm-scoped value fetches it on request, and passes each part on as it arrives.
 */
public final class ContentFetcher {
    /** The maximum number of fetches that applications wait for. */
    private static final int READS_MAX = 16;
    /** The maximum number of eager fetches. Retries leave half of them to new values. */
    private static final int EAGER_MAX = 8;
    /** The maximum number of fetches, including those for other agents. */
    private static final int ALL_MAX = 64;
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

    private final AgentContext local;
    private final GossipSettings settings;
    private final Extension extension;
    private final ContentIndex index;
    private final ContentRoutes routes;
    private final Uploads uploads;
    private final Windows windows = new Windows();
    private List<ContentFetch> fetches = List.of();
    private boolean ticking;

    /** When a part was last sent. */
    private long sentNanos = Long.MIN_VALUE / 2;

    ContentFetcher(Gossip gossip) {
        this.local = gossip.local();
        this.settings = gossip.settings();
        this.extension = gossip.extension();
        this.index = new ContentIndex(gossip);
        this.routes = new ContentRoutes(local, extension.links(), index);
        this.uploads = new Uploads(gossip, index);
    }

    public Uploads uploads() {
        return uploads;
    }

    public ContentIndex index() {
        return index;
    }

    private boolean isRouted(Entry entry) {
        return entry.scope() == Scope.SWARM && extension.formsGroups();
    }

    private void startEagerFetches() {
        while (index.hasWork() && local.lifecycle() == Lifecycle.READY && admits(Purpose.EAGER, EAGER_MAX)) {
            Entry next = index.next(admits(Purpose.EAGER, EAGER_MAX / 2));
            if (next == null) {
                return;
            }
            if (!start(next, Purpose.EAGER)) {
                index.onFailed(next.reference());
            }
        }
    }

    /**
     * Fetches the value that an entry refers to. The result is reported as {@link Event.ContentFetched} or
     * {@link Event.ContentMissing}.
     *
     * @return false if too many fetches are in flight, the value is too large, or there is no peer
     */
    public boolean fetch(Entry entry) {
        return (find(entry.reference()) != null || admits(Purpose.READ, READS_MAX)) && start(entry, Purpose.READ);
    }

    /** Fetches an agent's public key, like {@link #fetch(Entry)}. See {@link PublicKeyContent}. */
    public boolean fetchKey(long agent) {
        Member member = local.roster().find(agent);
        boolean elsewhere =
                extension.formsGroups() && (member == null || !member.status().live());
        Hash key = PublicKeyContent.of(agent);
        return (find(key) != null || admits(Purpose.READ, READS_MAX))
                && start(key, PublicKeyContent.BYTES, agent, elsewhere, Purpose.READ);
    }

    /** Returns whether the fetch of a value has advanced within this time. */
    public boolean progresses(Hash content, long withinNanos) {
        ContentFetch fetch = find(content);
        return fetch != null && local.nowNanos() - fetch.progressNanos < withinNanos;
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
        if (bytes > DatagramLayout.TOTAL_MAX || (purpose.compareTo(Purpose.EAGER) < 0 && !hasRoomToRelay(bytes))) {
            return false;
        }
        ContentFetch fetch = new ContentFetch(local, windows, content, (int) bytes, owner, routed, purpose);
        fetch.onDemand = bytes > settings.contentBytesMax();
        if (!routes.useFirst(fetch)) {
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
            deliver(fetch);
        }
    }

    /** Returns whether another fetch may start. Their number and their memory are bounded for each purpose. */
    private boolean admits(Purpose purpose, int max) {
        int open = 0;
        long bytes = 0;
        for (ContentFetch fetch : fetches) {
            if (fetch.purpose == purpose && !fetch.assembly.isComplete()) {
                open++;
                bytes += fetch.assembly.total();
            }
        }
        return open < max && bytes <= bytesMax() / 2;
    }

    /** Bounds the memory that other agents' requests can take. */
    private boolean hasRoomToRelay(long bytes) {
        long total = bytes;
        for (ContentFetch fetch : fetches) {
            total += fetch.isOwn() && !fetch.assembly.isComplete() ? 0 : fetch.assembly.total();
        }
        return fetches.size() < ALL_MAX && total <= bytesMax();
    }

    /** Returns half of the memory that the state may take. */
    private long bytesMax() {
        Limits limits = local.state().limits();
        return Math.min(limits.stateBytesMax(), limits.memoryBytesMax()) / 2;
    }

    /** Responds with one window of chunks, or as many as the send budget allows. The peer requests the rest. */
    public void serve(Message.Fetch request, Reply reply) {
        Bytes content = local.content(request.content());
        if (content != null && request.offset() < content.length()) {
            int next = sendOrPostpone(request, content, content.length(), reply);
            if (request.offset() % Fragments.PART_BYTES == 0) {
                index.onSent(request.content(), next == content.length());
            }
        } else if (content != null || !relay(request, reply)) {
            reply.add(new Message.Chunk(request.content(), 0, 0, Bytes.NONE));
        }
    }

    /** Sends the parts of a window that are within the first {@code available} bytes. Returns the next offset. */
    static int sendWindow(Message.Fetch request, Bytes content, int available, Reply reply) {
        int at = request.offset();
        for (int sent = 0; at < available && sent < Fragments.WINDOW && reply.acceptsEntries(); sent++) {
            Bytes part = content.part(at, Math.min(Fragments.PART_BYTES, available - at));
            reply.add(new Message.Chunk(request.content(), content.length(), at, part));
            at += part.length();
        }
        return at;
    }

    /** Serves a value that the host does not store, as far as it has arrived. Returns false if the peer must ask another agent. */
    private boolean relay(Message.Fetch request, Reply reply) {
        Reference reference = index.find(request.content());
        Entry entry = reference == null ? null : index.entry(reference);
        if (reference == null || entry == null || !isRouted(entry)) {
            return false;
        }
        long length = entry.referenceBytes();
        // A request for the last byte comes from a writer that counts replicas, which a relay is not.
        if (request.offset() % Fragments.PART_BYTES != 0 || request.offset() >= length - 1) {
            return false;
        }
        Purpose purpose = reply.reach() == Scope.GROUP ? Purpose.SHARE : Purpose.RELAY;
        boolean mayStart = index.mayRelay(reference) && hasElapsed(reference.failedNanos, HOLD_INTERVALS);
        boolean started = (find(request.content()) != null || mayStart) && start(entry, purpose);
        ContentFetch fetch = started ? find(request.content()) : null;
        if (fetch == null || fetch.assembly.total() != length) {
            return false;
        }
        Reassembly assembly = fetch.assembly;
        if (assembly.isComplete()) {
            fetch.activeNanos = local.nowNanos();
        } else if (assembly.received() <= request.offset() && purpose == Purpose.RELAY && !mayKeepWaiting(fetch)) {
            return false;
        }
        sendOrPostpone(request, assembly.bytes(), assembly.received(), reply);
        return true;
    }

    /**
     * Sends a window, and a placeholder if its rest has yet to arrive, or values have used up the send budget. The
     * requester would take silence for loss, and shrink its window. If entries have used it up, that may last, so
     * silence makes the requester fail over.
     */
    private int sendOrPostpone(Message.Fetch request, Bytes content, int available, Reply reply) {
        int next = sendWindow(request, content, available, reply);
        sentNanos = next > request.offset() ? local.nowNanos() : sentNanos;
        int end = Math.min(request.offset() + Fragments.WINDOW * Fragments.PART_BYTES, content.length() - 1);
        boolean isBrief = next >= available || local.nowNanos() - sentNanos < settings.intervalNanos();
        if (next < end && isBrief && extension.formsGroups()) {
            reply.add(Message.Chunk.placeholder(request.content(), content.length(), next));
        }
        return next;
    }

    /**
     * Returns whether an agent downstream may wait for this fetch. It must not if the fetch waits for this group's
     * gateway, which may be waiting for that agent.
     */
    private boolean mayKeepWaiting(ContentFetch fetch) {
        boolean inGroup = fetch.source != null && fetch.source.reach() == Scope.GROUP;
        return fetch.upstream
                || !hasElapsed(fetch.progressNanos, TIMEOUTS_MAX)
                || (inGroup && routes.useUpstream(fetch));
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
            if (fetch.isAwaiting()) { // otherwise it responds to a request from before the last failover
                failOver(fetch);
            }
            return;
        }
        fetch.accept(message.offset(), message.part(), local.nowNanos());
        if (fetch.routed && message.isPlaceholder()) {
            fetch.postpone(message.offset());
        }
        if (fetch.recordProgress(local.nowNanos())) {
            index.onProgress(fetch.content);
        }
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
            fetch.discard();
            fetch.supplier = null;
            failOver(fetch);
            return;
        }
        // A value above the eager limit stays only at its readers, and at the root of their groups.
        if (fetch.isOwn() || !fetch.onDemand || (fetch.purpose == Purpose.SHARE && routes.isRoot(fetch))) {
            deliver(fetch);
        }
        if (!fetch.routed || local.content(fetch.content) != null || !hasRoomToRelay(0)) {
            fetches.remove(fetch);
        }
    }

    private void deliver(ContentFetch fetch) {
        index.makeRoom(fetch.assembly.total());
        local.observe(new Event.ContentFetched(fetch.content, fetch.assembly.bytes(), fetch.endSpan(local.nowNanos())));
        index.onFetched(fetch.content);
    }

    /** Handles a timer. A tick polls the sources that are waiting themselves, and fails over the fetches that stalled. */
    public void fire(long turn) {
        if (turn == ContentIndex.REVIEW) {
            index.review();
            return;
        }
        ticking = false;
        for (ContentFetch fetch : List.copyOf(fetches)) {
            if (fetch.assembly.isComplete()) {
                if (hasElapsed(fetch.activeNanos, HOLD_INTERVALS)) {
                    fetches.remove(fetch);
                }
            } else if (fetch.purpose == Purpose.EAGER && index.resolveIfNeedless(fetch.content)) {
                fetches.remove(fetch);
            } else if (!retry(fetch)) {
                failOver(fetch);
            }
        }
        scheduleTick();
    }

    /** Repeats a request if that is due. Returns false if the source has failed. */
    private boolean retry(ContentFetch fetch) {
        if (fetch.source == null) {
            return routes.useLocated(fetch);
        }
        boolean silent = fetch.expire(local.nowNanos(), local.timeoutNanos(settings.intervalNanos()));
        if (!silent && !fetch.paused) {
            return true;
        }
        if (!fetch.routed || fetch.timeouts >= (fetch.search == null ? TIMEOUTS_MAX : ContentRoutes.FAILOVERS_MAX)) {
            return false;
        }
        fetch.paused = false;
        // readiness would stop waiting before a source that lacks the value does
        return !hasElapsed(fetch.activeNanos, index.isAwaited(fetch.content) ? TIMEOUTS_MAX : PATIENCE_INTERVALS);
    }

    private void scheduleTick() {
        if (!ticking && !fetches.isEmpty()) {
            ticking = true;
            local.schedule(settings.intervalNanos() / TICKS_PER_INTERVAL, Timer.token(Timer.CONTENT, 0));
        }
    }

    /** Starts the eager fetches that may start, and sends the requests that have room. */
    void sendRequests() {
        startEagerFetches();
        windows.request(fetches, local.nowNanos());
    }

    /** Continues a fetch with another source, or ends it. */
    private void failOver(ContentFetch fetch) {
        if (routes.useNext(fetch)) {
            // The next source gets time to fetch the value itself, before the failovers are used up.
            fetch.paused = fetch.routed;
            return;
        }
        fetches.remove(fetch);
        index.onFailed(fetch.content);
        if (fetch.isOwn()) {
            local.observe(new Event.ContentMissing(fetch.content, fetch.endSpan(local.nowNanos())));
        }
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
