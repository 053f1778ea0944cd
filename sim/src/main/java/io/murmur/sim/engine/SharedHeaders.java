package io.murmur.sim.engine;

import static io.murmur.protocol.wire.DatagramLayout.GROUP_AT;
import static io.murmur.protocol.wire.DatagramLayout.HEADER_BYTES;
import static io.murmur.protocol.wire.DatagramLayout.ROOT_AT;
import static io.murmur.protocol.wire.DatagramLayout.ROSTER_AT;

import io.murmur.protocol.wire.DatagramLayout;
import java.util.Arrays;

/**
 * Stores the part of datagrams' headers that follows the sender: group, roster digest, watermark and root. That is most
 * of a typical datagram, and equal for all agents that agree, so datagrams in flight refer to one copy by a handle.
 */
final class SharedHeaders {
    private static final int BYTES = HEADER_BYTES - GROUP_AT;
    private static final int PER_CHUNK = ChunkPool.CHUNK_BYTES / ChunkPool.LINE_BYTES;
    private static final int RECENT_BITS = 6;
    private static final int NONE = -1;

    private final ChunkPool pool;
    /** The handles of recent headers, by a hash of their content. */
    private final int[] recent = new int[1 << RECENT_BITS];

    private int[] chunks = new int[1];
    private int size;

    SharedHeaders(ChunkPool pool) {
        this.pool = pool;
        Arrays.fill(recent, NONE);
    }

    /** Returns a handle for the header of the datagram at {@code offset}. */
    int share(ChunkPool.LocalCache cache, byte[] bytes, int offset) {
        long content = DatagramLayout.u64(bytes, offset + ROSTER_AT) ^ DatagramLayout.u64(bytes, offset + ROOT_AT);
        int slot = (int) content & (recent.length - 1);
        int known = recent[slot];
        int from = offset + GROUP_AT;
        if (known == NONE
                || !Arrays.equals(slab(pool, known), at(known), at(known) + BYTES, bytes, from, from + BYTES)) {
            known = add(cache);
            recent[slot] = known;
            System.arraycopy(bytes, from, slab(pool, known), at(known), BYTES);
        }
        return known;
    }

    private int add(ChunkPool.LocalCache cache) {
        int index = size / PER_CHUNK;
        if (size % PER_CHUNK == 0) {
            chunks = index < chunks.length ? chunks : Arrays.copyOf(chunks, 2 * index);
            chunks[index] = cache.acquire();
        }
        return chunks[index] * PER_CHUNK + size++ % PER_CHUNK;
    }

    /** Invalidates all handles. */
    void clear(ChunkPool.LocalCache cache) {
        for (int i = 0; i * PER_CHUNK < size; i++) {
            cache.release(chunks[i]);
        }
        size = 0;
        Arrays.fill(recent, NONE);
    }

    /** Writes a header into the datagram at the start of an array. */
    static void copy(ChunkPool pool, int handle, byte[] datagram) {
        System.arraycopy(slab(pool, handle), at(handle), datagram, GROUP_AT, BYTES);
    }

    private static byte[] slab(ChunkPool pool, int handle) {
        return pool.slab(handle / PER_CHUNK);
    }

    private static int at(int handle) {
        return ChunkPool.offset(handle / PER_CHUNK) + (handle & (PER_CHUNK - 1)) * ChunkPool.LINE_BYTES;
    }
}
