package io.murmur.ledger.state;

/**
 * A shard's replicated clock: the sum of the intervals that its leaders measured between batches. It never runs faster
 * than real time, and stops without a leader, so neither an outage nor a wall-clock step expires a session early.
 */
record ShardClock(long nowMillis, long term, long stampMillis) {

    /** A longer gap between two batches may be a pause of the leader, in which no session could be renewed. */
    static final long STEP_MILLIS_MAX = 1000;

    ShardClock after(LogBatch batch, long entryTerm) {
        return batch.term() == entryTerm ? at(entryTerm, batch.stampMillis()) : this;
    }

    /** Returns the clock after an entry with this term and stamp. */
    ShardClock at(long nextTerm, long nextStampMillis) {
        long elapsed = nextTerm == term ? Math.clamp(nextStampMillis - stampMillis, 0, STEP_MILLIS_MAX) : 0;
        return new ShardClock(nowMillis + elapsed, nextTerm, nextStampMillis);
    }

    /** Returns whether the clock is stopped, or would soon lose time to the limit of a step. */
    boolean isStale(long nextTerm, long nextStampMillis) {
        return nextTerm != term || nextStampMillis - stampMillis > STEP_MILLIS_MAX * 6 / 10;
    }
}
