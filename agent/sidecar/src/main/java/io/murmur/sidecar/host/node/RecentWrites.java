package io.murmur.sidecar.host.node;

import io.murmur.crdt.part.PartKey;
import io.murmur.protocol.call.CallMetadata;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.host.node.ExpectedWrites.Write;
import io.murmur.sidecar.trust.access.Team;
import io.murmur.sidecar.trust.security.LruMap;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tells the other end of a call which writes preceded it, because the call overtakes their gossip. A peer hears of each
 * write about once: every note confirms those of the other direction. Confined to the event loop.
 *
 * <pre>
 * note   the last version heard from the peer (u64), and for each write: subject (u32), position (u64), version (u64)
 * </pre>
 */
final class RecentWrites {
    private static final int WRITE_BYTES = Integer.BYTES + 2 * Long.BYTES;
    private static final int WRITES_MAX = (CallMetadata.NOTE_BYTES_MAX - Long.BYTES) / WRITE_BYTES;
    private static final int PEERS_MAX = 1_024;

    /** Gossip has delivered older writes, even in the largest tree. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    final ExpectedWrites expected = new ExpectedWrites();

    private final ArrayDeque<Write> own = new ArrayDeque<>(0);
    private final Map<Long, Heard> peers = new LruMap<>(PEERS_MAX);

    /** The newest write that did not fit. */
    private Write dropped = new Write(0, 0, 0, 0);

    /** The last version that this agent has heard from a peer, and that the peer has heard from this one. */
    private record Heard(long here, long there) {
        static final Heard NOTHING = new Heard(0, 0);
    }

    void onWritten(Entry entry) {
        if (entry.scope() == Scope.SWARM && (PartKey.isPart(entry) || !OwnedName.isInternal(entry))) {
            if (own.size() == WRITES_MAX - 1) {
                dropped = own.remove();
            }
            int subject = ExpectedWrites.subject(Team.nameOf(entry));
            own.add(new Write(subject, entry.key().prefix(), entry.version(), System.nanoTime() + RECENT_NANOS));
        }
    }

    Bytes noteFor(long peer) {
        Heard heard = peers.getOrDefault(peer, Heard.NOTHING);
        if (heard.here == 0 && (own.isEmpty() || !isNews(own.getLast(), heard))) {
            return Bytes.NONE;
        }
        RecordWriter note = new RecordWriter().u64(heard.here);
        for (Write write : own.reversed()) {
            if (!isNews(write, heard)) {
                return note.toBytes();
            }
            note.u32(write.subject()).u64(write.position()).u64(write.version());
        }
        if (isNews(dropped, heard)) {
            // Gossip keeps roughly to the order of writes, so this one stands for all earlier ones.
            note.u32(ExpectedWrites.ANY).u64(dropped.position()).u64(dropped.version());
        }
        return note.toBytes();
    }

    private static boolean isNews(Write write, Heard heard) {
        return write.version() > heard.there && write.endNanos() - System.nanoTime() > 0;
    }

    void onNote(long peer, Bytes note) {
        if (note.length() == 0 && !peers.containsKey(peer)) {
            return;
        }
        RecordReader from = new RecordReader(note);
        long there = from.u64();
        long endNanos = System.nanoTime() + ExpectedWrites.WAIT_NANOS;
        List<Write> writes = from.list(
                from.remaining() / WRITE_BYTES, next -> new Write(next.u32(), next.u64(), next.u64(), endNanos));
        long here = peers.getOrDefault(peer, Heard.NOTHING).here;
        peers.put(
                peer,
                new Heard(
                        writes.isEmpty()
                                ? here
                                : Math.max(here, writes.getFirst().version()),
                        there));
        expected.add(writes);
    }
}
