package io.murmur.sim.engine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A shard's timers in a timing wheel: one slot for each step in the near future, and an overflow list for each
 * later revolution. Timers are stored in small, reusable blocks.
 */
final class TimingWheel {
    private static final int SLOTS = 128;
    private static final int SLOT_MASK = SLOTS - 1;
    private static final int BLOCK_SHIFT = 6;
    private static final int BLOCK = 1 << BLOCK_SHIFT;

    private final @Nullable Slot[] slots = new Slot[SLOTS];
    private final ArrayDeque<Block> idle = new ArrayDeque<>();
    /** The timers of later revolutions, by their number. */
    private final Map<Long, Overflow> overflows = new HashMap<>();

    private long revolutionStart;

    private static final class Block {
        final int[] owners = new int[BLOCK];
        final long[] tokens = new long[BLOCK];
        /** Null while all times are 0, as they always are in lockstep. */
        int @Nullable [] times;

        void put(int at, int owner, long token, int time) {
            owners[at] = owner;
            tokens[at] = token;
            if (times == null && time != 0) {
                times = new int[BLOCK];
            }
            if (times != null) {
                times[at] = time;
            }
        }

        int time(int at) {
            return times == null ? 0 : times[at];
        }
    }

    /** The timers of one later revolution, in the order in which they were scheduled, and the slot of each. */
    private static final class Overflow {
        final Slot timers = new Slot();
        byte[] slots = new byte[8];
    }

    /** The timers of one step, in the order in which they were scheduled. */
    static final class Slot {
        private @Nullable Block[] blocks = new Block[2];
        private int size;

        int size() {
            return size;
        }

        /** Returns the timer handle that was passed to {@link #add}. */
        int owner(int index) {
            return block(index).owners[index & (BLOCK - 1)];
        }

        long token(int index) {
            return block(index).tokens[index & (BLOCK - 1)];
        }

        /** Returns a timer's time, in nanoseconds from the start of the step. */
        int time(int index) {
            return block(index).time(index & (BLOCK - 1));
        }

        private Block block(int index) {
            Block block = blocks[index >>> BLOCK_SHIFT];
            if (block == null) {
                throw new IndexOutOfBoundsException(index);
            }
            return block;
        }

        private void put(int index, int owner, long token, int time) {
            block(index).put(index & (BLOCK - 1), owner, token, time);
        }
    }

    /**
     * Schedules a timer in a step that has not been drained yet.
     *
     * @param time nanoseconds from the start of the step
     */
    void add(long step, int owner, long token, int time) {
        if (step < revolutionStart + SLOTS) {
            append(slot(step), owner, token, time);
            return;
        }
        Overflow overflow = overflows.computeIfAbsent(step / SLOTS, _ -> new Overflow());
        if (overflow.timers.size == overflow.slots.length) {
            overflow.slots = Arrays.copyOf(overflow.slots, 2 * overflow.timers.size);
        }
        overflow.slots[overflow.timers.size] = (byte) (step & SLOT_MASK);
        append(overflow.timers, owner, token, time);
    }

    private void append(Slot slot, int owner, long token, int time) {
        int block = slot.size >>> BLOCK_SHIFT;
        if (block == slot.blocks.length) {
            slot.blocks = Arrays.copyOf(slot.blocks, 2 * block);
        }
        if (slot.blocks[block] == null) {
            slot.blocks[block] = idle.isEmpty() ? new Block() : idle.pop();
        }
        slot.put(slot.size++, owner, token, time);
    }

    private Slot slot(long step) {
        int index = (int) step & SLOT_MASK;
        Slot slot = slots[index];
        if (slot == null) {
            slot = new Slot();
            slots[index] = slot;
        }
        return slot;
    }

    /** Returns whether a step must be drained: it has timers, or begins a revolution. */
    boolean isDue(long step) {
        return step >= revolutionStart + SLOTS || slots[(int) step & SLOT_MASK] != null;
    }

    /** Removes and returns a step's timers, or null if there are none. All due steps must be drained, in order. */
    @Nullable
    Slot drain(long step) {
        if (step >= revolutionStart + SLOTS) {
            revolutionStart = step & ~(long) SLOT_MASK;
            cascade();
        }
        int index = (int) step & SLOT_MASK;
        Slot slot = slots[index];
        slots[index] = null;
        return slot;
    }

    private void cascade() {
        Overflow overflow = overflows.remove(revolutionStart / SLOTS);
        if (overflow != null) {
            Slot timers = overflow.timers;
            for (int i = 0; i < timers.size; i++) {
                append(slot(overflow.slots[i]), timers.owner(i), timers.token(i), timers.time(i));
            }
            recycle(timers);
        }
    }

    /** Releases a drained slot's blocks for reuse. */
    void recycle(Slot slot) {
        for (Block block : slot.blocks) {
            if (block != null) {
                idle.push(block);
            }
        }
    }

    /** Frees the unused blocks. */
    void trim() {
        idle.clear();
    }
}
