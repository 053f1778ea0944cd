package io.murmur.protocol.gossip;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;

/**
 * Checksums of the live entries up to a watermark, for 64 ranges of the trie. In a stream of writes two agents' roots
 * never match. These do, one range after another, because only a write that replaces such an entry changes one.
 */
final class Checksums {
    /** The content id under which an agent serves those of its own watermark. */
    static final Hash CONTENT = Hash.of(0, 0, 0, 2);

    static final long ALL_RANGES = -1;
    private static final int RANGE_SHIFT = 58;

    final long watermark;
    private final long[] sums = new long[Long.SIZE];

    /** Scans a state. */
    Checksums(State state, long watermark) {
        this.watermark = watermark;
        state.trie().forEach(entry -> {
            if (entry.version() <= watermark && !entry.isTombstone()) {
                sums[(int) (entry.key().prefix() >>> RANGE_SHIFT)] +=
                        entry.hash().prefix();
            }
        });
    }

    private long sum(int range, Scope reach) {
        return reach.covers((long) range << RANGE_SHIFT) ? sums[range] : 0;
    }

    Bytes encode(Scope reach) {
        RecordWriter to = new RecordWriter().u64(watermark);
        for (int range = 0; range < sums.length; range++) {
            to.u64(sum(range, reach));
        }
        return to.toBytes();
    }

    /** Returns a bit for each range that is equal at a peer. None is, if it has another watermark or release. */
    long equalRanges(Bytes encoded, Scope reach) {
        RecordReader from = new RecordReader(encoded);
        from.check(from.u64() == watermark);
        long equal = 0;
        for (int range = 0; range < sums.length; range++) {
            equal |= from.u64() == sum(range, reach) ? 1L << range : 0;
        }
        return from.isComplete() ? equal : 0;
    }
}
