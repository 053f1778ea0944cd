package io.murmur.voting.countersign;

import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import org.jspecify.annotations.Nullable;

/** The reassembly of one voter's countersignature of one block, and the timing of its requests. */
final class Transfer {

    /** How long a request counts as in flight. Each retry waits for one more of these, up to {@link #BACKOFF_MAX}. */
    static final long TIMEOUT_NANOS = 250_000_000L;

    private static final int BACKOFF_MAX = 4;

    private final int voter;
    private final long nonce;
    private byte @Nullable [] received;
    private int missing = CountersignMessage.ALL_PARTS;
    private int attempts;
    private long timeoutNanos = Long.MIN_VALUE;
    private long retryNanos = Long.MIN_VALUE;
    private boolean wasInvalid;

    Transfer(int voter, long nonce) {
        this.voter = voter;
        this.nonce = nonce;
    }

    int voter() {
        return voter;
    }

    int attempts() {
        return attempts;
    }

    boolean isInFlight(long nowNanos) {
        return nowNanos < timeoutNanos;
    }

    boolean isDue(long nowNanos) {
        return nowNanos >= retryNanos;
    }

    /** Starts an attempt, and returns its request for the missing parts. */
    CountersignMessage.Request request(Block block, long nowNanos) {
        attempts++;
        timeoutNanos = nowNanos + TIMEOUT_NANOS;
        retryNanos = nowNanos + Math.min(attempts, BACKOFF_MAX) * TIMEOUT_NANOS;
        return new CountersignMessage.Request(nonce, block.epoch(), block.height(), block.hash(), missing);
    }

    /** Adds a part. Returns the unverified countersignature if that completes it. */
    @Nullable
    Countersignature add(CountersignMessage.Part part) {
        int bit = 1 << part.index();
        if ((missing & bit) == 0 || (wasInvalid && timeoutNanos == Long.MIN_VALUE)) {
            return null;
        }
        byte[] bytes = received == null ? new byte[CountersignMessage.TOTAL_BYTES] : received;
        received = bytes;
        part.bytes().copyTo(bytes, part.index() * CountersignMessage.PART_BYTES);
        missing &= ~bit;
        return missing != 0
                ? null
                : new Countersignature(
                        voter,
                        Bytes.copyOf(bytes, 0, Countersignature.KEY_BYTES),
                        Bytes.copyOf(bytes, Countersignature.KEY_BYTES, Countersignature.SIGNATURE_BYTES));
    }

    /** Starts over. Parts are ignored until the next attempt, so a voter cannot force more than one check for each. */
    void reject() {
        wasInvalid = true;
        received = null;
        missing = CountersignMessage.ALL_PARTS;
        timeoutNanos = Long.MIN_VALUE;
    }

    boolean wasInvalid() {
        return wasInvalid;
    }
}
