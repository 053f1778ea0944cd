package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Children;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.LeafSummaries;
import io.murmur.protocol.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Compares the keys that an agent has with its peers', when roots cannot match because one side is full. It thus learns
 * up to when it has missed no deletion, which it must know before it collects tombstones. An agent with room
 * compares all keys, and so gets the entries of full peers, which take part in no repair.
 *
 * <p>Unlike a {@link Repair}, a sweep leaves nothing out. It sends hashes that no subtree has, so that the peer responds
 * for every child, and retries until it has each response.
 */
final class Sweep {
    private static final long NO_HASH = 1;
    private static final int PEERS_MAX = 8;
    private static final int DRAWS_MAX = 256;
    private static final int WINDOW = 4;

    /** A peer that is silent for this long is skipped. */
    private static final long TIMEOUT_NANOS = 15_000_000_000L;

    /** The pause after a pass, for each entry that it listed. That limits sweeps to 240 kB/s. */
    private static final long PAUSE_NANOS = 100_000;

    private final Gossip gossip;
    private final AgentContext local;

    /** The peers that this pass has yet to finish. It is comparing the first. */
    private final ArrayDeque<Long> peers = new ArrayDeque<>();

    private final ArrayDeque<Subtree> waiting = new ArrayDeque<>();
    private final List<Subtree> requested = new ArrayList<>();

    /** Up to when each recent peer has had all of this agent's deletions. Requests report that to the peer. */
    private final SequencedMap<Long, Long> completed = new LinkedHashMap<>();

    private long comparedMillis;

    /** The highest result of a pass. A peer that returns with old entries lowers only {@link #comparedMillis}. */
    private long reachedMillis;

    /** The start of this pass, or the time of the oldest difference that it has found. */
    private long passMillis;

    /** The peers that this pass has finished, less those that it has skipped. */
    private int majority;

    /** Whether the current peer has shown this agent's watermark throughout. */
    private boolean level;

    private long listed;
    private long responseNanos;
    private long retryNanos;
    private long nextNanos;

    private static final class Subtree {
        final int depth;
        final long path;

        /** A bit for each child whose response is missing. */
        int children;

        Subtree(int depth, long path) {
            this.depth = depth;
            this.path = path;
        }
    }

    Sweep(Gossip gossip) {
        this.gossip = gossip;
        this.local = gossip.local();
    }

    /** Returns whether a message is a request of a peer's sweep. */
    static boolean isRequest(Message.Nodes message) {
        return message.children().at(0) == NO_HASH;
    }

    /** Returns the time up to which the sender of a request has passed on its deletions to the receiver. */
    static long completedMillis(Message.Nodes request) {
        return request.children().at(1);
    }

    /** Returns the time up to which the agent and its peers have the same deletions of their common keys, or 0. */
    long comparedMillis() {
        return comparedMillis;
    }

    long reachedMillis() {
        return reachedMillis;
    }

    boolean isRunning() {
        return !peers.isEmpty();
    }

    boolean isWith(long peer) {
        return isRunning() && peers.getFirst() == peer;
    }

    /** Starts a pass, unless one is running or has just ended. */
    void start() {
        if (isRunning() || local.nowNanos() < nextNanos) {
            return;
        }
        for (int draw = 0; draw < DRAWS_MAX && peers.size() < Math.min(PEERS_MAX, local.peers()); draw++) {
            Member peer = local.randomPeer();
            if (peer != null && !peers.contains(peer.id())) {
                peers.add(peer.id());
            }
        }
        passMillis = local.wallMillis();
        majority = 0;
        listed = 0;
        startPeer();
    }

    private void startPeer() {
        waiting.clear();
        requested.clear();
        responseNanos = local.nowNanos();
        level = true;
        if (isRunning()) {
            Subtree root = new Subtree(0, 0);
            root.children = (1 << Children.COUNT) - 1;
            waiting.push(root);
            advance();
        }
    }

    private void finishPeer(boolean complete) {
        long peer = peers.removeFirst();
        if (complete && level) {
            completed.putLast(peer, passMillis);
        }
        if (completed.size() > PEERS_MAX * PEERS_MAX) {
            completed.pollFirstEntry();
        }
        majority += complete ? 1 : -1;
        if (!isRunning()) {
            comparedMillis = majority > 0 ? passMillis : comparedMillis;
            reachedMillis = Math.max(reachedMillis, comparedMillis);
            // after old differences, which are repaired now, the next pass gets further
            boolean again = comparedMillis < local.wallMillis() - TIMEOUT_NANOS / 1_000_000;
            long pauseNanos = Math.max(gossip.settings().quietIntervalNanosMax(), listed * PAUSE_NANOS);
            nextNanos = local.nowNanos() + (again ? pauseNanos / 4 : pauseNanos);
        }
        startPeer();
    }

    /** Retries the open requests. Called in each round. */
    void tick() {
        if (!isRunning()) {
            return;
        }
        if (!local.roster().isLive(peers.getFirst()) || local.nowNanos() - responseNanos >= TIMEOUT_NANOS) {
            finishPeer(false);
        } else if (local.nowNanos() >= retryNanos) {
            requested.forEach(this::request);
        }
    }

    private void advance() {
        requested.removeIf(subtree -> subtree.children == 0);
        while (requested.size() < WINDOW && !waiting.isEmpty()) {
            requested.add(waiting.pop());
            request(requested.getLast());
        }
        if (requested.isEmpty()) {
            finishPeer(true);
        }
    }

    private void request(Subtree subtree) {
        Member peer = local.roster().find(peers.getFirst());
        if (peer != null) {
            long[] hashes = new long[Children.COUNT];
            Arrays.fill(hashes, NO_HASH);
            hashes[1] = completed.getOrDefault(peer.id(), NO_HASH);
            local.send(peer.address(), new Message.Nodes(subtree.depth, subtree.path, Children.of(hashes)));
        }
        retryNanos =
                local.nowNanos() + local.memberTimeoutNanos(gossip.settings().intervalNanos());
    }

    /** Marks the response for a subtree as received. Returns false if none was missing. */
    private boolean receive(int depth, long path, DatagramReader header) {
        // a peer with a higher watermark has collected deletions that this agent may lack
        if (depth == 0 || header.watermark() > local.replica().watermark()) {
            return false;
        }
        int child = (int) (path >>> (Long.SIZE - depth)) & (Children.COUNT - 1);
        for (Subtree parent : requested) {
            if (parent.depth + Children.BITS == depth
                    && Repair.childPath(parent.depth, parent.path, child) == path
                    && (parent.children >> child & 1) == 1) {
                parent.children &= ~(1 << child);
                level &= header.watermark() == local.replica().watermark();
                responseNanos = local.nowNanos();
                return true;
            }
        }
        return false;
    }

    /** Handles the hashes that the current peer has sent, and descends where they differ. */
    void onNodes(Message.Nodes message, DatagramReader header) {
        if (message.depth() >= DatagramLayout.DEPTH_MAX || !receive(message.depth(), message.path(), header)) {
            return;
        }
        Subtree subtree = new Subtree(message.depth(), message.path());
        int depth = subtree.depth + Children.BITS;
        for (int child = 0; child < Children.COUNT; child++) {
            long path = Repair.childPath(subtree.depth, subtree.path, child);
            if ((!gossip.sync().isFull() || local.state().trie().sizeAt(depth, path) > 0)
                    && message.children().at(child) != gossip.repair().hashAt(depth, path)) {
                subtree.children |= 1 << child;
            }
        }
        if (subtree.children != 0) {
            waiting.push(subtree);
        }
        advance();
    }

    /** Handles a listing of the current peer, whose differences {@link Repair} has already acted on. */
    void onLeaves(Message.Leaves message, DatagramReader header) {
        if (!receive(message.depth(), message.path(), header)) {
            return;
        }
        LeafSummaries theirs = message.stamps();
        listed += theirs.size();
        for (int i = 0; i < theirs.size(); i++) {
            long version = theirs.version(i);
            Entry mine = local.replica().trie().withPrefix(theirs.key(i));
            if (mine == null || (!level && version <= local.replica().watermark())) {
                continue; // a stale peer's old entries are refused until it has rejoined
            }
            if (version > mine.version() && !mine.isTombstone()) {
                differsAt(version);
            } else if (version < mine.version() && mine.isTombstone() && level) {
                differsAt(mine.version());
            }
        }
        advance();
    }

    private void differsAt(long version) {
        passMillis = Math.min(passMillis, Version.millis(version));
        comparedMillis = Math.min(comparedMillis, passMillis);
    }
}
