package io.murmur.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * The trace context of a write. It is sent alongside the entry, so that each agent that applies the entry can continue
 * the trace. It is excluded from the entry, its hash and its seal, so any agent on the path could alter it, and the
 * protocol must not depend on it.
 *
 * @param traceHigh the upper half of the trace id
 * @param traceLow the lower half of the trace id
 * @param span the id of the latest span on the entry's path
 * @param flags the W3C Trace Context flags
 * @param budget the number of hops left
 */
public record CreationContext(long traceHigh, long traceLow, long span, int flags, int budget) {
    /** The encoded length: trace id 16, span id 8, flags 1, hop budget 1. */
    public static final int BYTES = 26;

    /** The sampled flag. Only sampled contexts are propagated. */
    public static final int SAMPLED = 1;
    /** The maximum hop budget, which exceeds any real path length. */
    public static final int BUDGET_MAX = 32;

    /** The permitted flags: sampled, and random trace id. */
    public static final int FLAGS = SAMPLED | 2;

    public CreationContext {
        if (!isValid(traceHigh, traceLow, span, flags, budget)) {
            throw new IllegalArgumentException("invalid creation context: trace " + traceHigh + " " + traceLow
                    + ", span " + span + ", flags " + flags + ", budget " + budget);
        }
    }

    /** Returns the context to forward, or null if the hop budget is used up. */
    public @Nullable CreationContext next() {
        return budget == 1 ? null : new CreationContext(traceHigh, traceLow, span, flags, budget - 1);
    }

    /** Returns this context with another span as the parent of what follows. */
    public CreationContext withSpan(long next) {
        return new CreationContext(traceHigh, traceLow, next, flags, budget);
    }

    public RecordWriter write(RecordWriter to) {
        return to.u64(traceHigh).u64(traceLow).u64(span).u8(flags).u8(budget);
    }

    /** Reads a context from a record. Returns null if it is invalid. */
    public static @Nullable CreationContext read(RecordReader from) {
        long traceHigh = from.u64();
        long traceLow = from.u64();
        long span = from.u64();
        int flags = from.u8();
        int budget = from.u8();
        return isValid(traceHigh, traceLow, span, flags, budget)
                ? new CreationContext(traceHigh, traceLow, span, flags, budget)
                : null;
    }

    private static boolean isValid(long traceHigh, long traceLow, long span, int flags, int budget) {
        boolean ids = (traceHigh | traceLow) != 0 && span != 0;
        return ids && (flags & SAMPLED) != 0 && (flags & ~FLAGS) == 0 && budget >= 1 && budget <= BUDGET_MAX;
    }

    /** Reads a context; the caller has checked the length. Returns null if it is invalid, and records the error. */
    static @Nullable CreationContext read(Cursor in) {
        long traceHigh = in.u64();
        long traceLow = in.u64();
        long span = in.u64();
        int flags = in.u8();
        int budget = in.u8();
        if (!isValid(traceHigh, traceLow, span, flags, budget)) {
            in.reject(Malformed.RANGE);
            return null;
        }
        return new CreationContext(traceHigh, traceLow, span, flags, budget);
    }
}
