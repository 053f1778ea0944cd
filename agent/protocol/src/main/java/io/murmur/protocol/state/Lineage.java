package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bounded log of the last steps that led to a state: for each, the previous root and the entries applied.
 *
 * <p>A step retains an old trie only until its root has been computed, so the history costs little more memory than its
 * entries. A step that exceeds the bounds clears the lineage.
 */
final class Lineage {

    static final int STEPS_MAX = 32;
    static final int ENTRIES_MAX = 256;
    static final int BYTES_MAX = 256 * 1024;
    /** Roots of this many recent steps are computed on demand. An older root that was never computed was never sent. */
    private static final int HASHED_MAX = 4;

    /** The empty lineage. */
    static final Lineage NONE = new Lineage(new Step[0]);

    private final Step[] steps;

    private Lineage(Step[] steps) {
        this.steps = steps;
    }

    private record Step(Root before, List<Entry> delta, int bytes) {}

    /** Appends a step, evicting the oldest ones as necessary. */
    Lineage then(Root before, List<Entry> delta) {
        long bytes = 0;
        for (Entry entry : delta) {
            bytes += entry.accountedLength();
        }
        if (delta.size() > ENTRIES_MAX || bytes > BYTES_MAX) {
            return NONE;
        }
        int kept = kept(ENTRIES_MAX - delta.size(), BYTES_MAX - bytes);
        Step[] next = Arrays.copyOfRange(steps, steps.length - kept, steps.length + 1);
        next[kept] = new Step(before, List.copyOf(delta), (int) bytes);
        return new Lineage(next);
    }

    /** Appends the last step of another lineage. Returns the empty lineage if that step exceeded the bounds. */
    Lineage followedBy(Root before, Lineage other) {
        return other.steps.length == 0 ? NONE : then(before, other.steps[other.steps.length - 1].delta);
    }

    private int kept(int entriesMax, long bytesMax) {
        int kept = 0;
        int entries = entriesMax;
        long bytes = bytesMax;
        while (kept < Math.min(steps.length, STEPS_MAX - 1)) {
            Step step = steps[steps.length - 1 - kept];
            entries -= step.delta.size();
            bytes -= step.bytes;
            if (entries < 0 || bytes < 0) {
                break;
            }
            kept++;
        }
        return kept;
    }

    private @Nullable Hash before(int step, Scope reach, Hasher hasher) {
        Root before = steps[step].before;
        return steps.length - step <= HASHED_MAX || before.isKnown() ? before.get(reach, hasher) : null;
    }

    /**
     * Returns the entries applied since the latest state with this root, oldest first, or null if it is not in the log.
     */
    @Nullable
    List<Entry> since(Hash root, Scope reach, Hasher hasher) {
        for (int i = steps.length - 1; i >= 0; i--) {
            if (root.equals(before(i, reach, hasher))) {
                List<Entry> delta = new ArrayList<>();
                for (int j = i; j < steps.length; j++) {
                    delta.addAll(steps[j].delta);
                }
                return delta;
            }
        }
        return null;
    }
}
