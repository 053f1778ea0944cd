package io.murmur.voting.census;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The sums that wait for the asker, by the rank of their collectors. Honest voters prefer the lowest ranks, so a flood
 * from all liars delays them only by its small share that ranks as low. Each sum that was not counted lowers the
 * priority of its collector's next one, and a forged one lowers it beyond every rank.
 *
 * <p>Each liar can still have one forged sum verified at its own rank. Unless senders are proven, it can also send
 * forgeries under the ids of honest collectors, and so take away their priority.
 */
final class SumQueue {
    /** The maximum number of sums: more than one for each group of a million agents. */
    static final int SIZE_MAX = 16_384;

    /** This many sums that were not counted weigh as much as the whole range of ranks. */
    private static final int STRIKES_PER_RANGE = 64;

    private static final int COUNTERS_MIN = 1_024;
    private static final int COUNTERS_PER_PLACE = 4;

    private final Hash census;
    private final NavigableSet<Waiting> waiting = new TreeSet<>();

    /** By a hash of the collector's id. A collision can only delay a sum. */
    private final byte[] strikes;

    private long arrivals;

    record Waiting(double priority, long arrival, long collector, Address address, CensusMessage.Sum sum)
            implements Comparable<Waiting> {
        @Override
        public int compareTo(Waiting other) {
            int order = Double.compare(priority, other.priority);
            return order != 0 ? order : Long.compare(arrival, other.arrival);
        }
    }

    SumQueue(Hash census, int places) {
        this.census = census;
        this.strikes = new byte[Math.max(COUNTERS_MIN, COUNTERS_PER_PLACE * places)];
    }

    /** Adds a sum. Returns the one with the lowest priority if the queue overflows, or null. */
    @Nullable
    Waiting add(CensusMessage.Sum sum, long collector, Address address) {
        double priority = Cohort.rank(census, collector) + (double) strikes[counter(collector)] / STRIKES_PER_RANGE;
        strike(collector, 1);
        waiting.add(new Waiting(priority, arrivals++, collector, address, sum));
        return waiting.size() > SIZE_MAX ? waiting.pollLast() : null;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    Waiting first() {
        return waiting.first();
    }

    Waiting removeFirst() {
        return waiting.removeFirst();
    }

    void putBack(List<Waiting> sums) {
        waiting.addAll(sums);
    }

    void onCounted(long collector) {
        strike(collector, -1);
    }

    void onForged(long collector) {
        strike(collector, STRIKES_PER_RANGE);
    }

    private void strike(long collector, int count) {
        int at = counter(collector);
        strikes[at] = (byte) Math.clamp(strikes[at] + count, 0, Byte.MAX_VALUE);
    }

    private int counter(long collector) {
        return Math.floorMod(SplitMix64.mix(collector, census.prefix()), strikes.length);
    }
}
