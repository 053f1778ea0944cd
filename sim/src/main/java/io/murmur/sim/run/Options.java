package io.murmur.sim.run;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.TimingKind;

/**
 * The options of a run. Only the seed affects what happens; {@code end} determines when the run stops.
 *
 * @param seed the seed of all randomness
 * @param threads the number of worker threads, at least 1
 * @param shardSize agents per shard; 0 for the default
 * @param end the stop condition in a tree; a flat swarm stops when every agent has every update
 * @param measuresHeap whether to measure the heap, which takes two full garbage collections
 */
@JsonIncludeProperties({"seed", "threads"})
public record Options(long seed, int threads, int shardSize, End end, boolean measuresHeap) {
    /** The stop condition of a run in a tree. */
    public enum End {
        /** Every agent has every write, and all other expectations are decided. */
        HELD,
        /** In addition, no agent offers or resends an entry any more. */
        QUIET
    }

    public Options {
        if (threads < 1 || shardSize < 0) {
            throw new IllegalArgumentException(threads + " threads, " + shardSize + " agents per shard");
        }
    }

    /** Creates options for a run that does not measure the heap. */
    public Options(long seed, int threads, int shardSize, End end) {
        this(seed, threads, shardSize, end, false);
    }

    /** Creates options for a run that continues until the swarm is quiet. */
    public Options(long seed, int threads, int shardSize) {
        this(seed, threads, shardSize, End.QUIET);
    }

    public Options measuringHeap() {
        return new Options(seed, threads, shardSize, end, true);
    }

    /** Returns the shard size for a swarm of the given capacity. */
    public int shardSize(int capacity, TimingKind timing) {
        return shardSize > 0 ? shardSize : Plan.shardSize(capacity, timing);
    }
}
