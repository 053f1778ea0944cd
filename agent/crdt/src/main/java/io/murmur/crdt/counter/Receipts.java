package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.protocol.host.AgentContext;
import java.util.LinkedHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The receipts of an agent's latest additions with an id. */
final class Receipts {
    static final int CAPACITY = 10_000;

    private record Kept(long amount, long sinceNanos, boolean isShort) {}

    /** By fingerprint, oldest first. */
    private final LinkedHashMap<Long, Kept> kept = new LinkedHashMap<>();

    private final AgentContext local;
    private long completeAfterNanos;

    Receipts(AgentContext local) {
        this.local = local;
        this.completeAfterNanos = local.nowNanos();
    }

    /** Returns whether every addition since this time has its receipt here. */
    boolean isCompleteSince(long nanos) {
        return nanos > completeAfterNanos;
    }

    /** Returns the amount that was added under a receipt's id, or null if the id is unknown. */
    @Nullable
    Long amountOf(Receipt receipt) {
        Kept known = kept.get(receipt.fingerprint());
        return known == null ? null : known.amount();
    }

    /** Returns when an addition was made to a short share, or {@link Long#MAX_VALUE} for any other. */
    long shortNanos(Receipt receipt) {
        Kept known = kept.get(receipt.fingerprint());
        return known != null && known.isShort() ? known.sinceNanos() : Long.MAX_VALUE;
    }

    void add(Receipt receipt, Share share) {
        kept.putIfAbsent(receipt.fingerprint(), new Kept(receipt.amount(), local.nowNanos(), share.isShort()));
        if (kept.size() > CAPACITY) {
            completeAfterNanos =
                    Objects.requireNonNull(kept.pollFirstEntry()).getValue().sinceNanos();
        }
    }

    /** Adds the receipts in a part, if it is a share of this writer. */
    void recover(Part part, long writer) {
        Share share = Share.read(part);
        if (share != null && share.writer() == writer) {
            share.receipts().forEach(receipt -> add(receipt, share));
        }
    }
}
