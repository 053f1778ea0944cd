package io.murmur.sim.engine;

import java.util.Arrays;

/**
 * A pool of reusable buffers for datagrams in flight. Chunks are slices of a few large slabs, so the garbage collector
 * has nothing to trace. A position in a slab is an <em>address</em>: 32 bits that count units of 16 bytes.
 */
final class ChunkPool {
    /** The chunk size. It fits the largest datagram and its record header. */
    static final int CHUNK_BYTES = 8_192;

    private static final int UNIT_SHIFT = 4;
    private static final int SLAB_BYTES_MIN = 1 << 17;
    private static final int SLAB_BYTES_MAX = 1 << 25;
    private static final int SLAB_SHIFT = 25 - UNIT_SHIFT;
    private static final int SLABS_MAX = 1 << (Integer.SIZE - SLAB_SHIFT);

    private volatile byte[][] slabs = new byte[0][];
    /** The bytes of the last slab that have been handed out. */
    private int used;

    private int[] free = new int[64];
    private int freeCount;

    /** Returns the slab that contains an address. */
    byte[] slab(int address) {
        return slabs[address >>> SLAB_SHIFT];
    }

    /** Returns an address's offset in its slab. */
    static int offset(int address) {
        return (address & ((1 << SLAB_SHIFT) - 1)) << UNIT_SHIFT;
    }

    /** Returns how far a number of bytes advances an address. */
    static int units(int bytes) {
        return (bytes + (1 << UNIT_SHIFT) - 1) >> UNIT_SHIFT;
    }

    /** Returns the total size of all slabs, which is the peak memory of datagrams in flight, rounded up. */
    long bytes() {
        return Arrays.stream(slabs).mapToLong(slab -> slab.length).sum();
    }

    /** Returns the address of an unused chunk. */
    synchronized int acquire() {
        if (freeCount > 0) {
            return free[--freeCount];
        }
        if (slabs.length == 0 || used == slabs[slabs.length - 1].length) {
            addSlab(slabs);
        }
        used += CHUNK_BYTES;
        return (slabs.length - 1) << SLAB_SHIFT | units(used - CHUNK_BYTES);
    }

    /** Slab sizes double up to a maximum, so that a small swarm needs little memory. */
    private void addSlab(byte[][] all) {
        if (all.length == SLABS_MAX) {
            throw new OutOfMemoryError("too many datagrams in flight");
        }
        byte[][] grown = Arrays.copyOf(all, all.length + 1);
        grown[all.length] =
                new byte[all.length == 0 ? SLAB_BYTES_MIN : Math.min(SLAB_BYTES_MAX, 2 * all[all.length - 1].length)];
        slabs = grown;
        used = 0;
    }

    /** Takes chunks back. They are reused in the same order, which keeps writes sequential. */
    synchronized void release(int[] chunks, int count) {
        if (free.length < freeCount + count) {
            free = Arrays.copyOf(free, 2 * (freeCount + count));
        }
        for (int i = count - 1; i >= 0; i--) {
            free[freeCount++] = chunks[i];
        }
    }
}
