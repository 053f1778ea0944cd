package io.murmur.sim.scenario;

import io.murmur.config.Copy;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Limits;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;
import io.murmur.sim.merging.MergingPlan;
import java.util.stream.LongStream;

/** The writes of applications. Each write goes to a random agent. */
public record Workload(
        @Key("the first round that is preceded by writes") int from,

        @Key(
                value = "the last round that is preceded by writes",
                follows = "from",
                max = Key.ROUNDS_MAX,
                shownDefault = "as `from`",
                example = "200")
        int to,

        @Key(value = "writes before each of these rounds", byDefault = "1")
        int perRound,

        @Key(
                value = "the size of a value, in bytes; above 16,384 it is a large value",
                byDefault = "" + Workload.VALUE_BYTES,
                max = 1 << 20)
        int valueBytes,

        @Key(value = "if above `valueBytes`, each size is drawn uniformly between the two", max = 1 << 20)
        int valueBytesMax,

        @Key("the number of distinct keys, which are overwritten; 0 for a new key on each write")
        int keys,

        @Key("the fraction of writes that delete an earlier key")
        double deletes,

        @Key("the fraction of values that expire") double ending,

        @Key(
                value = "the TTL of expiring values, in ms",
                byDefault = "" + Workload.TTL_MILLIS,
                min = Lifetime.MILLIS_MIN)
        int ttlMillis,

        @Key(
                value = "if above `ttlMillis`, each TTL is drawn between the two, with a uniform logarithm",
                max = Lifetime.MILLIS_MAX)
        long ttlMillisMax,

        @Key("the fraction of values that end with their owner")
        double ephemeral,

        @Key("the number of keys that are written first, and never changed; they are not among `keys`")
        int lasting,

        @Key("the fraction of writes that create a further key and delete it at once, which leaves only a tombstone")
        double churn,

        @Key("the first round to which `deletes` and `churn` apply")
        int deletesFrom,

        @Key(value = "the rounds with writes before each pause", byDefault = "1", min = 1, max = Key.ROUNDS_MAX)
        int burstRounds,

        @Key(value = "the rounds without writes after each burst", max = Key.ROUNDS_MAX)
        int pauseRounds,

        @Key(
                value = "what each agent also writes to its own key about every 10 s, to produce a pattern",
                byDefault = "none")
        Opinions opinions,

        @Key(
                value = "Changes to counters, sets, maps, maxima and minima. At the end, all live agents must read"
                        + " the same values.",
                example = "{perRound: 5}")
        MergingPlan merging) {
    /** The customary size of an update in gossip benchmarks. */
    public static final int VALUE_BYTES = 56;

    /** The default TTL of expiring values. */
    static final int TTL_MILLIS = 10_000;

    private static final int PART_BYTES = 1_000;

    /** One update before the first round. */
    public static final Workload ONE_UPDATE = Property.defaults(Workload.class);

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
        int deletesStart = deletesFrom == 0 ? 0 : deletesFrom + rounds;
        return Copy.of(this)
                .set(Workload::from, from + rounds)
                .set(Workload::to, to + rounds)
                .set(Workload::deletesFrom, deletesStart)
                .build();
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
