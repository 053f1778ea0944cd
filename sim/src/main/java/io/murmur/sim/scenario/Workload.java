package io.murmur.sim.scenario;

import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Limits;
import io.murmur.sim.merging.MergingPlan;
import java.util.stream.LongStream;

/**
 * The writes of applications. Each write goes to a random agent.
 *
 * @param from the first round that is preceded by writes
 * @param to the last such round, inclusive
 * @param perRound the number of writes before each of these rounds
 * @param valueBytes the size of a value
 * @param valueBytesMax if above {@code valueBytes}, the largest of random sizes
 * @param keys the number of distinct keys, which are overwritten; 0 for a new key on each write
 * @param deletes the fraction of writes that delete an earlier key, 0 to 1
 * @param ending the fraction of values that expire, 0 to 1
 * @param ttlMillis the TTL of expiring values
 * @param ttlMillisMax if above {@code ttlMillis}, the longest of random TTLs
 * @param ephemeral the fraction of values that end with their owner, 0 to 1
 * @param lasting the number of further keys that are written first, and never changed
 * @param churn the fraction of writes that create a further key and delete it at once, 0 to 1
 * @param deletesFrom the first round to which {@code deletes} and {@code churn} apply
 * @param burstRounds the rounds with writes before each pause
 * @param pauseRounds the rounds without writes after each burst
 * @param opinions what each agent also writes to its own key
 * @param merging the changes to values that merge, in the same rounds
 */
public record Workload(
        int from,
        int to,
        int perRound,
        int valueBytes,
        int valueBytesMax,
        int keys,
        double deletes,
        double ending,
        int ttlMillis,
        long ttlMillisMax,
        double ephemeral,
        int lasting,
        double churn,
        int deletesFrom,
        int burstRounds,
        int pauseRounds,
        Opinions opinions,
        MergingPlan merging) {
    /** The customary size of an update in gossip benchmarks. */
    public static final int VALUE_BYTES = 56;

    /** The default TTL of expiring values. */
    static final int TTL_MILLIS = 10_000;

    private static final int PART_BYTES = 1_000;

    /** One update before the first round. */
    public static final Workload ONE_UPDATE = new Workload(0, 0, 1, VALUE_BYTES, 0, 0);

    /** Creates a workload without expiring values or opinions. */
    public Workload(int from, int to, int perRound, int valueBytes, int keys, double deletes) {
        this(
                from,
                to,
                perRound,
                valueBytes,
                0,
                keys,
                deletes,
                0,
                TTL_MILLIS,
                0,
                0,
                0,
                0,
                0,
                1,
                0,
                Opinions.NONE,
                MergingPlan.NONE);
    }

    public Workload {
        if (!(ending >= 0 && ending <= 1) || ttlMillis < Lifetime.MILLIS_MIN) {
            throw new IllegalArgumentException(
                    "a share of " + ending + " values that expire after " + ttlMillis + " ms");
        }
        if (from < 0 || to < from || perRound < 0 || valueBytes < 0 || keys < 0 || !(deletes >= 0 && deletes <= 1)) {
            throw new IllegalArgumentException("a workload of rounds " + from + " to " + to + ", " + perRound
                    + " writes of " + valueBytes + " bytes to " + keys + " keys, deletes " + deletes);
        }
    }

    /** Returns a copy that is delayed by a number of rounds. */
    Workload delayedBy(int rounds) {
        return new Workload(
                from + rounds,
                to + rounds,
                perRound,
                valueBytes,
                valueBytesMax,
                keys,
                deletes,
                ending,
                ttlMillis,
                ttlMillisMax,
                ephemeral,
                lasting,
                churn,
                deletesFrom == 0 ? 0 : deletesFrom + rounds,
                burstRounds,
                pauseRounds,
                opinions,
                merging);
    }

    /** Returns whether writes precede a round. */
    public boolean writesBefore(long round) {
        return round >= from && round <= to && (round - from) % (burstRounds + pauseRounds) < burstRounds;
    }

    /** Returns the total number of writes, without the deletions of {@code churn}. */
    public long writes() {
        return perRound
                * LongStream.rangeClosed(from, to).filter(this::writesBefore).count();
    }

    /** Returns whether some values have a TTL, or end with their owner. */
    public boolean expires() {
        return ending > 0 || ephemeral > 0;
    }

    /** Returns whether the workload leaves tombstones. */
    public boolean leavesTombstones() {
        return deletes > 0 || churn > 0 || expires();
    }

    /** Returns whether the workload has any writes, opinions or changes to values that merge. */
    public boolean writesAny() {
        return perRound > 0 || opinions != Opinions.NONE || merging.perRound() > 0;
    }

    /** Returns whether some values are replicated by reference. */
    public boolean hasLargeValues() {
        return Math.max(valueBytes, valueBytesMax) > Limits.VALUE_BYTES_CEILING;
    }

    /** Returns the number of datagrams that the largest value needs. */
    public int parts() {
        return 1 + Math.max(valueBytes, valueBytesMax) / PART_BYTES;
    }

    /** Returns whether each update has its own key, which is never overwritten, deleted or expired. */
    public boolean distinct() {
        return keys == 0 && !leavesTombstones() && opinions == Opinions.NONE && merging.perRound() == 0;
    }
}
