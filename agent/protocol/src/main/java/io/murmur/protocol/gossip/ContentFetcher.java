package io.murmur.protocol.gossip;

import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fetches large values, whose entries carry only a hash and a length. The bytes are requested from the owner or another
 * member, verified against the hash, and stored by the host. Concurrent fetches are bounded; a value that is skipped is
 * fetched when the application reads it.
 */
public final class ContentFetcher {
    private static final int OPEN_MAX = 16;
    /** The maximum number of failovers without progress. Every second one goes to the owner. */
    private static final int FAILOVERS_MAX = 12;

    private final AgentContext local;
    private final GossipSettings settings;
    private List<Fetch> fetches = List.of();
    private @Nullable QueryResponses responses;

    private static final class Fetch {
        final Hash content;
        final long owner;
        Reassembly assembly;
        Address from;
        int failovers;
        int furthest;
        boolean requested;

        Fetch(Hash content, long owner, Reassembly assembly, Address from) {
            this.content = content;
            this.owner = owner;
            this.assembly = assembly;
            this.from = from;
        }

        /** Resets the failover count if the fetch got further than ever before. Data received again does not count. */
        void recordProgress() {
            if (assembly.received() > furthest) {
                furthest = assembly.received();
                failovers = 0;
            }
        }
    }

    ContentFetcher(AgentContext local, GossipSettings settings) {
        this.local = local;
        this.settings = settings;
    }

    /** Starts fetching a new entry's large value, if it is within the size limit for eager fetches. */
    void applied(Entry entry) {
        if (entry.kind() == Kind.REFERENCE && entry.referenceBytes() <= settings.contentBytesMax()) {
            fetch(entry);
        }
    }

    /**
     * Fetches the value that an entry refers to. The result is reported as {@link Event.ContentFetched} or
     * {@link Event.ContentMissing}.
     *
     * @return false if too many fetches are in flight, the value is too large, or there is no peer
     */
    public boolean fetch(Entry entry) {
        return fetch(entry.reference(), entry.referenceBytes(), entry.owner());
    }

    /** Fetches an agent's public key, like {@link #fetch(Entry)}. See {@link PublicKeyContent}. */
    public boolean fetchKey(long agent) {
        return fetch(PublicKeyContent.of(agent), PublicKeyContent.BYTES, agent);
    }

    private boolean fetch(Hash content, long bytes, long owner) {
        if (local.content(content) != null || find(content) != null) {
            return true;
        }
        if (fetches.size() >= OPEN_MAX || bytes > DatagramLayout.TOTAL_MAX) {
            return false;
        }
        Reassembly assembly = new Reassembly((int) bytes, Reassembly.WINDOW, local.nowNanos());
        Address from = ownerOrRandomPeer(owner);
        if (from == null) {
            return false;
        }
        if (fetches.isEmpty()) {
            fetches = new ArrayList<>(1);
        }
        fetches.add(new Fetch(content, owner, assembly, from));
        return true;
    }

    public QueryResponses responses() {
        QueryResponses known = responses;
        if (known == null) {
            known = new QueryResponses(local);
            responses = known;
        }
        return known;
    }

    private @Nullable Bytes content(Hash name) {
        return responses != null && QueryHeader.isResponse(name) ? responses.find(name) : local.content(name);
    }

    /** Responds with one window of chunks, or as many as the send budget allows. The peer requests the rest. */
    public void serve(Message.Fetch message, Reply reply) {
        Bytes content = content(message.content());
        if (content == null || message.offset() >= content.length()) {
            reply.add(new Message.Chunk(message.content(), 0, 0, Bytes.NONE));
            return;
        }
        int at = message.offset();
        for (int sent = 0; at < content.length() && sent < Reassembly.WINDOW && reply.acceptsEntries(); sent++) {
            Bytes part = content.part(at, Math.min(Reassembly.PART_BYTES, content.length() - at));
            reply.add(new Message.Chunk(message.content(), content.length(), at, part));
            at += part.length();
        }
    }

    /** Handles a chunk, which is empty if the peer does not have the content. */
    public void onChunk(Message.Chunk message, Reply reply) {
        Fetch fetch = find(message.content());
        if (fetch == null || !fetch.from.equals(reply.to())) {
            return;
        }
        if (message.total() != fetch.assembly.total()) {
            failOver(fetch);
            return;
        }
        if (fetch.assembly.accept(message.offset(), message.part(), local.nowNanos())) {
            reply.add(new Message.Fetch(fetch.content, fetch.assembly.received()));
        }
        fetch.recordProgress();
        if (fetch.assembly.isComplete()) {
            finish(fetch);
        }
    }

    /** Completes a fetch if the bytes match the hash. Otherwise discards them and starts over with another peer. */
    private void finish(Fetch fetch) {
        Bytes bytes = fetch.assembly.bytes();
        byte[] array = bytes.toArray();
        Hasher hasher = local.tools().hasher();
        if (hasher.value(array, 0, array.length).equals(fetch.content)
                || PublicKeyContent.is(fetch.content, array, hasher)) {
            fetches.remove(fetch);
            local.observe(new Event.ContentFetched(fetch.content, bytes));
        } else {
            fetch.assembly = new Reassembly(array.length, Reassembly.WINDOW, local.nowNanos());
            failOver(fetch);
        }
    }

    /** Fails over every fetch that has stalled. */
    void retryStalled() {
        for (Fetch fetch : List.copyOf(fetches)) {
            if (fetch.assembly.stalled(local.nowNanos(), settings.intervalNanos())) {
                failOver(fetch);
            }
        }
    }

    /** Sends the requests that were queued during the current input. */
    public void sendRequests() {
        for (int i = 0; i < fetches.size(); i++) {
            Fetch fetch = fetches.get(i);
            if (!fetch.requested) {
                fetch.requested = true;
                local.send(fetch.from, new Message.Fetch(fetch.content, fetch.assembly.received()));
            }
        }
    }

    private void failOver(Fetch fetch) {
        Address next = fetch.failovers % 2 == 0 ? randomPeer() : ownerOrRandomPeer(fetch.owner);
        if (fetch.failovers++ >= FAILOVERS_MAX || next == null) {
            fetches.remove(fetch);
            local.observe(new Event.ContentMissing(fetch.content));
            return;
        }
        fetch.from = next;
        fetch.requested = false;
    }

    /** Returns whether any fetch is in flight. */
    boolean busy() {
        return !fetches.isEmpty();
    }

    private @Nullable Address ownerOrRandomPeer(long id) {
        Member owner = id == local.id() ? null : local.roster().find(id);
        return owner != null && owner.status().live() ? owner.address() : randomPeer();
    }

    private @Nullable Address randomPeer() {
        Member peer = local.randomPeer();
        return peer == null ? null : peer.address();
    }

    private @Nullable Fetch find(Hash content) {
        for (Fetch fetch : fetches) {
            if (fetch.content.equals(content)) {
                return fetch;
            }
        }
        return null;
    }
}
