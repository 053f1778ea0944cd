package io.murmur.protocol.pattern;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects agents that repeatedly write at the same time, such as jobs that all start on the minute. Write times come
 * from entry versions.
 *
 * <p>Time is divided into slots, which are examined in adjacent pairs so that no boundary splits a burst. A pair is a
 * burst if it has far more writers than the surrounding seconds predict. Agents are in lockstep if mostly the same ones
 * cause three consecutive bursts.
 */
final class LockstepDetector {
    private static final int SLOT_MILLIS = 100;
    private static final int SLOTS = 128;
    /** How long a slot stays open for entries to arrive. Later arrivals are ignored. */
    static final long ARRIVAL_NANOS = 3_000_000_000L;

    private static final long ARRIVAL_MILLIS = ARRIVAL_NANOS / 1_000_000;

    /** The number of slots on each side that form the baseline. */
    private static final int AROUND = 32;

    private static final int WRITERS_MIN = 5;
    /** The burst threshold, in standard deviations above the baseline of independent writers. */
    private static final double DEVIATIONS = 6;

    private static final int APART_SLOTS = 5;
    private static final double OVERLAP_MIN = 0.6;
    private static final int REPEATS = 3;

    private final Writers[] slots = new Writers[SLOTS];
    private long next = Long.MIN_VALUE;
    private long newestMillis;
    private long newestSeenMillis;
    private @Nullable Writers burst;
    private long burstSlot;
    private long pauseSlots;
    private int repeats;
    private long example;

    /** The writers in a slot, hashed into 1,024 bits. Occasional collisions are harmless. */
    private static final class Writers {
        private static final int WORDS = 16;

        private final long[] bits = new long[WORDS];

        void add(long agent) {
            int bit = (int) ((agent * SplitMix64.GAMMA) >>> 54);
            bits[bit >> 6] |= 1L << bit;
        }

        int count() {
            return Arrays.stream(bits).mapToInt(Long::bitCount).sum();
        }

        void clear() {
            Arrays.fill(bits, 0);
        }

        Writers and(Writers other) {
            Writers both = new Writers();
            Arrays.setAll(both.bits, i -> bits[i] & other.bits[i]);
            return both;
        }

        Writers or(Writers other) {
            Writers either = new Writers();
            Arrays.setAll(either.bits, i -> bits[i] | other.bits[i]);
            return either;
        }
    }

    LockstepDetector() {
        Arrays.setAll(slots, i -> new Writers());
    }

    void wrote(long nowMillis, Entry entry) {
        long millis = Version.millis(entry.version());
        if (millis > newestMillis) {
            newestMillis = millis;
            newestSeenMillis = nowMillis;
        }
        long slot = millis / SLOT_MILLIS;
        if (next == Long.MIN_VALUE) {
            next = slot;
        }
        if (slot > next + SLOTS - AROUND) {
            advanceTo(slot - SLOTS + AROUND);
        }
        if (slot >= next) {
            writers(slot).add(entry.owner());
            example = entry.owner();
        }
    }

    private Writers writers(long slot) {
        return slots[(int) (slot % SLOTS)];
    }

    void detect(long nowMillis, Consumer<Pattern> found) {
        if (next != Long.MIN_VALUE) {
            long complete = newestMillis + nowMillis - newestSeenMillis - ARRIVAL_MILLIS;
            advanceTo(complete / SLOT_MILLIS - AROUND);
        }
        if (burst != null && repeats >= REPEATS && next - burstSlot <= 2 * pauseSlots) {
            found.accept(new Pattern(PatternKind.LOCKSTEP, "", burst.count(), example));
        }
    }

    /** Evaluates all slots before this one. After a long idle period only the first ones can be non-empty. */
    private void advanceTo(long slot) {
        for (long end = Math.min(slot, next + SLOTS); next < end; next++) {
            evaluate(next);
            writers(next - AROUND).clear();
        }
        next = Math.max(next, slot);
    }

    private void evaluate(long slot) {
        Writers pair = writers(slot).or(writers(slot + 1));
        int count = pair.count();
        if (count < WRITERS_MIN) {
            return;
        }
        int around = 0;
        for (long other = slot - AROUND; other < slot + AROUND; other++) {
            around += writers(other).count();
        }
        double baseline = (double) around / AROUND;
        if (count >= WRITERS_MIN + baseline + DEVIATIONS * Math.sqrt(baseline)) {
            onBurst(slot, pair, count);
        }
    }

    private void onBurst(long slot, Writers pair, int count) {
        Writers before = burst;
        if (before != null && slot - burstSlot < APART_SLOTS) {
            burst = count > before.count() ? pair : before; // still the same burst
            return;
        }
        boolean same = before != null && pair.and(before).count() >= OVERLAP_MIN * Math.min(count, before.count());
        repeats = same ? repeats + 1 : 1;
        pauseSlots = slot - burstSlot;
        burst = pair;
        burstSlot = slot;
    }
}
