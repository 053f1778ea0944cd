package io.murmur.ledger.state;

/**
 * The time of a shard: the sum of what its leaders measured between their batches. It never runs faster than real
 * time, and it stands still without a leader. So neither an outage nor a step of a wall clock ends a session early.
 */
record ShardClock(long nowMillis, long term, long stampMillis) {

    /** A longer gap between two batches may be a pause of the leader, in which no session could be renewed. */
    static final long STEP_MILLIS_MAX = 1000;

    ShardClock after(LogBatch batch, long entryTerm) {
        if (batch.term() != entryTerm) {
            return this;
        }
        long elapsed = entryTerm == term ? Math.clamp(batch.stampMillis() - stampMillis, 0, STEP_MILLIS_MAX) : 0;
        return new ShardClock(nowMillis + elapsed, entryTerm, batch.stampMillis());
    }
}
