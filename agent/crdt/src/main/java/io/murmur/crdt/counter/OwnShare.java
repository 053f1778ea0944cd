package io.murmur.crdt.counter;

import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The share that an agent is writing for one counter, and the counter's total at that agent. */
final class OwnShare {
    private final String name;

    /**
     * Includes the additions that are not written yet. Null until this run has added to the counter.
     *
     * <p>Invariant: after a refresh, a share without such additions is in the state. Continuing one that was deleted or
     * folded would bring its additions back.
     */
    private @Nullable Share share;

    private long writtenNanos;

    /**
     * Identifies the parts that {@link #others} and {@link #base} were read from; null if they must be read again. A
     * write clears it, because the write and its deletion together may leave the revision as it was.
     */
    private @Nullable Object revision;

    private Total others = Total.ZERO;
    private Base base = Base.NONE;
    /** The time up to which a subtotal covers short shares. */
    private long closedMillis;

    OwnShare(String name) {
        this.name = name;
    }

    /**
     * Reads the other parts of the counter again, if any part has changed.
     *
     * @param isWritten whether the state has had all additions of the share
     */
    @SuppressWarnings("ReferenceEquality") // a revision has only an identity
    void refresh(Parts parts, boolean isWritten) {
        Object current = parts.revision(ValueKind.COUNTER, name);
        if (revision == null || current != revision) {
            revision = current;
            read(Counter.read(parts, name), isWritten);
        }
        assert share == null
                        || !isWritten
                        || !parts.of(ValueKind.COUNTER, name, share.element()).isEmpty()
                : "the share of " + name + " has outlived its entry";
    }

    private void read(Counter counter, boolean isWritten) {
        base = counter.base();
        closedMillis = counter.closedMillis();
        others = base.total();
        boolean isStored = false;
        for (Share stored : counter.shares()) {
            boolean isOwn = share != null && stored.hasKeyOf(share);
            isStored |= isOwn;
            others = isOwn ? others : others.plus(stored.total());
        }
        if (isWritten && !isStored) {
            share = null;
        }
    }

    String name() {
        return name;
    }

    Total total() {
        return share == null || isCovered(share) ? others : others.plus(share.total());
    }

    /** Returns the share to add to at a time, or null if a new one is needed. */
    @Nullable
    Share openAt(long millis) {
        return share != null && millis < share.closeMillis() && !isCovered(share) ? share : null;
    }

    private boolean isCovered(Share own) {
        return base.covers(own) || (own.isShort() && own.closeMillis() <= closedMillis);
    }

    long closedMillis() {
        return closedMillis;
    }

    /** Returns the end of a new share's period. It is beyond the base even if the clock has been set back. */
    long nextEnd(long millis, long periodMillis) {
        return (Math.max(millis, base.horizonMillis()) / periodMillis + 1) * periodMillis;
    }

    Share share() {
        return Objects.requireNonNull(share);
    }

    void update(Share next) {
        share = next;
    }

    void written(long nowNanos) {
        writtenNanos = nowNanos;
        revision = null;
    }

    long writtenNanos() {
        return writtenNanos;
    }
}
