package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Reserve;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.protocol.wire.ReserveMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Brings the entries of the {@link Reserve} to a full agent. It requests no new key that is offered, because an offer
 * does not show what an entry is. It sends a digest of its reserve instead, and a peer with another one lists its own.
 */
public final class ReserveRepair {
    private static final int ROW_BYTES = 3 * Long.BYTES;
    private static final int ROWS_MAX = 40;

    private ReserveRepair() {}

    static void request(AgentContext local, Reply reply) {
        reply.add(new ReserveMessage.Request(digest(local, reply.reach())).wrap());
    }

    private static int digest(AgentContext local, Scope reach) {
        Hash hash = local.gossipedState()
                .reserve()
                .trie()
                .hashAt(depth(reach), 0, local.tools().hasher());
        return (int) (hash.prefix() >>> (Long.SIZE - ReserveMessage.DIGEST_BITS));
    }

    /** Returns the depth of the first subtree, which covers the scope. */
    private static int depth(Scope reach) {
        return reach == Scope.SWARM ? 1 : 0;
    }

    /** Responds to a request with the key, version and owner of each entry. */
    public static void serve(AgentContext local, ReserveMessage.Request request, Reply reply) {
        if (request.digest() == digest(local, reply.reach())) {
            return;
        }
        Trie<Entry> trie = local.gossipedState().reserve().trie();
        List<Entry> entries = new ArrayList<>();
        trie.forEachAt(depth(reply.reach()), 0, entries::add);
        for (int from = 0; from < entries.size() && reply.acceptsEntries(); from += ROWS_MAX) {
            RecordWriter rows = new RecordWriter();
            entries.subList(from, Math.min(from + ROWS_MAX, entries.size()))
                    .forEach(entry ->
                            rows.u64(entry.key().prefix()).u64(entry.version()).u64(entry.owner()));
            reply.add(new ReserveMessage.Listing(rows.toBytes()).wrap());
        }
    }

    /** Requests the listed entries that are newer than this agent's. */
    public static void onListing(Gossip gossip, ReserveMessage.Listing listing, Reply reply) {
        RecordReader rows = new RecordReader(listing.rows());
        while (rows.remaining() >= ROW_BYTES) {
            long key = rows.u64();
            long version = rows.u64();
            if (Repair.isNewer(gossip.local().gossipedState(), key, version, rows.u64())) {
                gossip.repair().request(reply, key, version);
            }
        }
    }
}
