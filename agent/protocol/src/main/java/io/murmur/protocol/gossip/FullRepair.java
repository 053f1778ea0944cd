package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.LeafSummaries;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a full agent sends in place of a repair, which would bring it the entries that it cannot store. It lists each of
 * its keys as a subtree of its own, so the peer sends only their deletions and updates, and requests what it lacks. It
 * also reports its room, so that the peer collects tombstones if they are what does not fit.
 */
public final class FullRepair {
    private static final int DEPTH = 12;

    /** A listing has about 1/{@value} of the keys, within the following bounds. Each key takes 35 bytes. */
    private static final int PARTS = 64;

    private static final int KEYS_MIN = 8;
    private static final int KEYS_MAX = 256;

    private FullRepair() {}

    /** Lists the keys from a subtree on, and returns the subtree at which to continue. */
    static int send(AgentContext local, int first, Reply reply) {
        Limits room = local.state().limits().room();
        RecordWriter body = new RecordWriter().u8(Family.ROOM);
        reply.add(new Message.Extension(body.u64(room.entriesMax())
                .u64(room.stateBytesMax())
                .u64(room.memoryBytesMax())
                .toBytes()));
        List<Entry> listed = new ArrayList<>();
        int wanted = Math.clamp(local.state().size() / PARTS, KEYS_MIN, KEYS_MAX);
        int next = first;
        while (listed.size() < wanted && next - first < 1 << DEPTH) {
            local.state().trie().forEachAt(DEPTH, (long) next++ << (Long.SIZE - DEPTH), listed::add);
        }
        for (Entry entry : listed) {
            long path = entry.key().prefix() & (-1L << (Long.SIZE - DatagramLayout.DEPTH_MAX));
            // a value that a rejoin withholds is left out, so the peer confirms it by sending it
            List<Entry> shown = local.gossipedState().get(entry.key()) == null ? List.of() : List.of(entry);
            if (reply.reach().covers(path)) {
                reply.add(new Message.Leaves(DatagramLayout.DEPTH_MAX, path, LeafSummaries.of(shown)));
            }
        }
        return next;
    }

    /** Decodes a full agent's room. Returns null if the message is malformed. */
    public static @Nullable Limits room(RecordReader from) {
        from.check(from.u8() == Family.ROOM);
        long entries = from.u64();
        long bytes = from.u64();
        long memory = from.u64();
        from.check(entries > 0 && entries <= Limits.ENTRIES_CEILING && bytes > 0 && memory > 0);
        return from.isComplete() ? new Limits(1, 0, (int) entries, bytes, memory) : null;
    }
}
