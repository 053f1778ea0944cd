package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/** The voters of an epoch: how much the vote of each one counts, and how much weight makes a quorum. */
public final class VoterSet {
    /** The most voters of an epoch. */
    public static final int MAX = 1_024;

    private static final double UNIT = 0x1.0p-53;

    private final int[] weights;
    private final long total;
    private final long quorum;

    /**
     * Makes a set of voters, which are numbered from 0 on.
     *
     * @param weights of the voters, none below 0
     * @throws IllegalArgumentException if the quorum is not above two thirds of the weight, or above all of it
     */
    public VoterSet(int[] weights, long quorum) {
        this.weights = weights.clone();
        this.total = Arrays.stream(weights).asLongStream().sum();
        this.quorum = quorum;
        if (weights.length > MAX || Arrays.stream(weights).anyMatch(weight -> weight < 0)) {
            throw new IllegalArgumentException("expected up to " + MAX + " voters with weights from 0 on");
        }
        if (3 * quorum <= 2 * total || quorum > total) {
            throw new IllegalArgumentException("a quorum of " + quorum + " in a weight of " + total);
        }
    }

    /** Makes a set of voters whose quorum is the least that is above two thirds. */
    public static VoterSet of(int... weights) {
        return new VoterSet(weights, 2 * Arrays.stream(weights).asLongStream().sum() / 3 + 1);
    }

    /** Returns the number of voters. */
    public int size() {
        return weights.length;
    }

    /** Returns how much the vote of a voter counts. */
    public int weight(int voter) {
        return weights[voter];
    }

    /** Returns the weight of all voters. */
    public long total() {
        return total;
    }

    /** Returns the least weight that decides. */
    public long quorum() {
        return quorum;
    }

    /** Returns whether voters of this weight decide. */
    public boolean decides(long weight) {
        return weight >= quorum;
    }

    /** Returns whether at least one honest voter is among voters of this weight, as long as liars have less than a third. */
    public boolean hasHonest(long weight) {
        return 3 * weight > total;
    }

    /**
     * Returns the voters in the order in which they propose at a height, one a round. Each draw is by weight among those
     * not drawn yet (Efraimidis and Spirakis 2006), so that a heavy voter tends to come first and a dead one comes once.
     *
     * @param seed fixed for the epoch before anybody knew it
     */
    int[] proposers(Hash seed, long height) {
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
