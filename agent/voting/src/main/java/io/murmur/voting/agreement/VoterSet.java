package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/** The weights of an epoch's voters, and the quorum. CometBFT calls it the validator set. */
public final class VoterSet {
    /** The maximum number of voters. */
    public static final int MAX = 1_024;

    private static final double UNIT = 0x1.0p-53;

    private final int[] weights;
    private final long total;
    private final long quorum;

    /**
     * Creates a set of voters, indexed from 0.
     *
     * @param weights none negative
     * @throws IllegalArgumentException unless the quorum is above two thirds of the total weight, and at most the total
     */
    public VoterSet(int[] weights, long quorum) {
        this.weights = weights.clone();
        this.total = Arrays.stream(weights).asLongStream().sum();
        this.quorum = quorum;
        if (weights.length > MAX || Arrays.stream(weights).anyMatch(weight -> weight < 0)) {
            throw new IllegalArgumentException("expected up to " + MAX + " voters with non-negative weights");
        }
        if (3 * quorum <= 2 * total || quorum > total) {
            throw new IllegalArgumentException("invalid quorum " + quorum + " for a total weight of " + total);
        }
    }

    /** Creates a set with the smallest quorum above two thirds. */
    public static VoterSet of(int... weights) {
        return new VoterSet(weights, 2 * Arrays.stream(weights).asLongStream().sum() / 3 + 1);
    }

    public int size() {
        return weights.length;
    }

    public int weight(int voter) {
        return weights[voter];
    }

    /** Returns the total weight. */
    public long total() {
        return total;
    }

    /** Returns the minimum weight that decides. */
    public long quorum() {
        return quorum;
    }

    /** Returns whether this weight is a quorum. */
    public boolean isQuorum(long weight) {
        return weight >= quorum;
    }

    /** Returns whether this weight exceeds a third of the total, and so includes an honest voter. */
    public boolean hasHonest(long weight) {
        return 3 * weight > total;
    }

    /**
     * Returns the proposers of a height in round order. It is a weighted sample without replacement (Efraimidis and
     * Spirakis 2006), so heavy voters tend to come first, and a failed voter comes only once per cycle.
     *
     * @param seed fixed for the epoch, and unknown before it
     */
    public int[] proposers(Hash seed, long height) {
        double[] keys = new double[weights.length];
        for (int voter = 0; voter < keys.length; voter++) {
            long random = SplitMix64.next(SplitMix64.next(seed.prefix() ^ SplitMix64.next(height)) + voter);
            keys[voter] = -StrictMath.log(((random >>> 11) + 1) * UNIT) / weights[voter];
        }
        return IntStream.range(0, keys.length)
                .filter(voter -> weights[voter] > 0)
                .boxed()
                .sorted(Comparator.comparingDouble(voter -> keys[voter]))
                .mapToInt(Integer::intValue)
                .toArray();
    }
}
