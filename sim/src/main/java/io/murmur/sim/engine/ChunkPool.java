package io.murmur.sim.engine;

import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * A pool of reusable buffers for datagrams in flight. Chunks are slices of a few large slabs, addressed by number, so
 * the garbage collector neither copies nor traces them. Each thread acquires and releases them in batches through its
 * own cache.
 */
final class ChunkPool {
    /** The chunk size. It fits the largest datagram and its record header. */
    static final int CHUNK_BYTES = 2_048;

    static final int LINE_BYTES = 64;

    private static final int CHUNK_SHIFT = 11;
    private static final int BATCH = 64;
    private static final int SLAB_SHIFT = 14;
    private static final int SLAB_CHUNKS = 1 << SLAB_SHIFT;

    private final ArrayDeque<int[]> batches = new ArrayDeque<>();
    private volatile byte[][] slabs = new byte[0][];
    private int allocated;

    /** One thread's cache of free chunks. */
    static final class LocalCache {
        private final ChunkPool pool;
        private final int[] free = new int[2 * BATCH];
        private int count;

        LocalCache(ChunkPool pool) {
            this.pool = pool;
        }

        int acquire() {
            if (count == 0) {
                count = pool.acquire(free);
            }
            return free[--count];
        }

        void release(int chunk) {
            if (count == free.length) {
                count -= BATCH;
                pool.release(free, count);
            }
            free[count++] = chunk;
        }
    }

    /** Returns the slab that contains a chunk. */
    byte[] slab(int chunk) {
        return slabs[chunk >>> SLAB_SHIFT];
    }

    /** Returns a chunk's offset in its slab. */
    static int offset(int chunk) {
        return (chunk & (SLAB_CHUNKS - 1)) << CHUNK_SHIFT;
    }

    /** Returns the total size of all slabs, which is the peak memory of datagrams in flight, rounded up. */
    long bytes() {
        return Arrays.stream(slabs).mapToLong(slab -> slab.length).sum();
    }

    private synchronized int acquire(int[] into) {
        int[] batch = batches.poll();
        if (batch != null) {
            System.arraycopy(batch, 0, into, 0, BATCH);
            return BATCH;
        }
        byte[][] all = slabs;
        if (all.length == 0 || allocated << CHUNK_SHIFT == all[all.length - 1].length) {
            addSlab(all);
        }
        int first = ((slabs.length - 1) << SLAB_SHIFT) + allocated;
        for (int i = 0; i < BATCH; i++) {
            into[i] = first + i;
        }
        allocated += BATCH;
        return BATCH;
    }

    /** Adds a slab. Slab sizes double up to a maximum, so that a small swarm needs little memory. */
    private void addSlab(byte[][] all) {
        byte[][] grown = Arrays.copyOf(all, all.length + 1);
        int chunks = Math.min(SLAB_CHUNKS, BATCH << Math.min(all.length, SLAB_SHIFT));
        grown[all.length] = new byte[chunks << CHUNK_SHIFT];
        slabs = grown;
        allocated = 0;
    }

    private synchronized void release(int[] from, int offset) {
        batches.push(Arrays.copyOfRange(from, offset, offset + BATCH));
    }
}
