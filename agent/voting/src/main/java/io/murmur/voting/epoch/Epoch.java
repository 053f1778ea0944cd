package io.murmur.voting.epoch;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.factor.FactorRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A period in which the voters, their weights and the quorum are fixed.
 *
 * @param number {@link #naming} times {@link #CHANGES_MAX}, plus {@link #changes()}
 * @param millis its earliest start, in milliseconds since 1970
 * @param previous the hash of the previous epoch; for a new voter set, that of the last epoch that the authority named;
 *     {@link Hash#ZERO} for the first
 * @param seed determines the order of proposers
 * @param rule computes weights from the voters' standings
 * @param factors {@link FactorRule#NONE} unless the rule is {@link WeightRule#FACTORS}
 * @param level the share of the weight that is a quorum
 * @param voters by ascending public key; a voter is identified by its index in this list
 * @param hash covers all other components
 */
public record Epoch(
        int number,
        long millis,
        Hash previous,
        Hash seed,
        WeightRule rule,
        FactorRule factors,
        QuorumLevel level,
        List<EpochVoter> voters,
        Hash hash) {
    /**
     * The maximum number of voters in a real swarm. With more, a proposal of seven results would not fit a datagram,
     * nor a certificate an entry. A simulation without datagrams may have {@link VoterSet#MAX}.
     */
    public static final int VOTERS_MAX = 160;

    /** The limit on weight changes between two namings by the authority. */
    public static final int CHANGES_MAX = 1 << 16;

    private static final int FORMAT = 1;

    /**
     * Creates an epoch with voters that the authority names.
     *
     * @param before the last epoch that the authority named; null for the first
     * @throws IllegalArgumentException if no voter has a weight, or if there are too many voters
     */
    public static Epoch named(
            @Nullable Epoch before, long millis, Hash seed, WeightRule rule, List<Nominee> nominees, Hasher hasher) {
        FactorRule factors = rule == WeightRule.FACTORS ? FactorRule.DEFAULT : FactorRule.NONE;
        return named(before, millis, seed, rule, factors, nominees, hasher);
    }

    /** Creates an epoch with voters that the authority names, and these factors if the rule has any. */
    public static Epoch named(
            @Nullable Epoch before,
            long millis,
            Hash seed,
            WeightRule rule,
            FactorRule factors,
            List<Nominee> nominees,
            Hasher hasher) {
        if ((rule == WeightRule.FACTORS) == factors.terms().isEmpty()) {
            throw new IllegalArgumentException("the rule " + rule + " does not fit the factors [" + factors + "]");
        }
        List<Nominee> sorted = nominees.stream()
                .sorted((one, other) -> compare(one.key(), other.key()))
                .toList();
        List<String> principals = sorted.stream().map(Nominee::principal).toList();
        int number = before == null ? 0 : (before.naming() + 1) * CHANGES_MAX;
        List<Standing> standings = sorted.stream()
                .map(each -> Standing.named(principals.indexOf(each.principal()), each.votes(), number)
                        .withScores(factors.initialScores(before != null && before.voter(each.key()) < 0)))
                .toList();
        Hash previous = before == null ? Hash.ZERO : before.hash;
        return of(
                number,
                millis,
                previous,
                seed,
                rule,
                factors,
                QuorumLevel.TWO_THIRDS,
                sorted.stream().map(Nominee::key).toList(),
                standings,
                hasher);
    }

    /** Creates the next epoch, with the same voters and new standings. */
    Epoch changed(long since, QuorumLevel next, List<Standing> standings, Hasher hasher) {
        byte[] drawn = new RecordWriter().hash(seed).u32(number + 1).toArray();
        return of(
                number + 1,
                since,
                hash,
                hasher.hash(Domain.EPOCH, drawn, 0, drawn.length),
                rule,
                factors,
                next,
                voters.stream().map(EpochVoter::key).toList(),
                standings,
                hasher);
    }

    private static Epoch of(
            int number,
            long millis,
            Hash previous,
            Hash seed,
            WeightRule rule,
            FactorRule factors,
            QuorumLevel level,
            List<Bytes> keys,
            List<Standing> standings,
            Hasher hasher) {
        int[] weights = rule.weights(standings, factors);
        List<EpochVoter> voters = IntStream.range(0, keys.size())
                .mapToObj(voter -> new EpochVoter(keys.get(voter), weights[voter], standings.get(voter)))
                .toList();
        Epoch unhashed = new Epoch(number, millis, previous, seed, rule, factors, level, voters, Hash.ZERO);
        VoterSet _ = unhashed.voterSet();
        byte[] bytes = unhashed.encode().toArray();
        Hash found = hasher.hash(Domain.EPOCH, bytes, 0, bytes.length);
        return new Epoch(number, millis, previous, seed, rule, factors, level, voters, found);
    }

    private static int compare(Bytes one, Bytes other) {
        return Arrays.compareUnsigned(one.toArray(), other.toArray());
    }

    /** Returns whether this is the authority's next voter set after the given one. */
    public boolean replaces(Epoch named) {
        return number == (named.naming() + 1) * CHANGES_MAX && previous.equals(named.hash);
    }

    /** Returns whether this epoch directly follows the given one as a change of weights. */
    public boolean changes(Epoch before) {
        return number == before.number + 1 && changes() > 0 && previous.equals(before.hash);
    }

    /** Returns how many voter sets the authority named before this one. */
    public int naming() {
        return number / CHANGES_MAX;
    }

    /** Returns how often weights have changed since the authority named the voters. */
    public int changes() {
        return number % CHANGES_MAX;
    }

    /** Returns the weights and the quorum. */
    public VoterSet voterSet() {
        int[] weights = voters.stream().mapToInt(EpochVoter::weight).toArray();
        return new VoterSet(
                weights, level.quorum(Arrays.stream(weights).asLongStream().sum()));
    }

    /** Returns the number of voters with a weight. */
    public int votes() {
        return (int) voters.stream().filter(voter -> voter.weight() > 0).count();
    }

    /** Returns how many arbitrary voters may fail without losing the quorum. */
    public int failuresTolerated() {
        VoterSet all = voterSet();
        long spare = all.total() - all.quorum();
        int tolerated = 0;
        for (int weight : heaviestFirst()) {
            spare -= weight;
            if (spare < 0 || weight == 0) {
                break;
            }
            tolerated++;
        }
        return tolerated;
    }

    private List<Integer> heaviestFirst() {
        return voters.stream()
                .map(EpochVoter::weight)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Returns the index of the voter with this public key, or -1. */
    public int voter(Bytes key) {
        return IntStream.range(0, voters.size())
                .filter(voter -> voters.get(voter).key().equals(key))
                .findFirst()
                .orElse(-1);
    }

    /**
     * Returns the canonical encoding. Weights and the quorum are derived, not encoded.
     *
     * <p>An epoch therefore cannot misstate them.
     */
    public Bytes encode() {
        RecordWriter to = new RecordWriter();
        to.u8(FORMAT).u32(number).u64(millis).hash(previous).hash(seed);
        to.u8(rule.number());
        if (rule == WeightRule.FACTORS) {
            factors.write(to);
        }
        to.u8(level.number()).u16(voters.size());
        for (EpochVoter voter : voters) {
            to.bytes(voter.key());
            voter.standing().write(to);
        }
        return to.toBytes();
    }

    /** Decodes an epoch; null if the bytes are malformed or not canonical. */
    public static @Nullable Epoch read(Bytes bytes, Hasher hasher) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        int number = from.u32();
        long millis = from.u64();
        Hash previous = from.hash();
        Hash seed = from.hash();
        WeightRule rule = from.known(WeightRule.of(from.u8()), WeightRule.STAKE);
        FactorRule factors = rule == WeightRule.FACTORS ? FactorRule.read(from) : FactorRule.NONE;
        QuorumLevel level = from.known(QuorumLevel.of(from.u8()), QuorumLevel.TWO_THIRDS);
        int size = from.u16();
        from.check(number >= 0 && millis >= 0 && size > 0 && size <= VoterSet.MAX);
        List<Bytes> keys = new ArrayList<>();
        List<Standing> standings = from.list(size, each -> {
            keys.add(each.bytes(SignatureCheck.PUBLIC_KEY_BYTES));
            return Standing.read(each, factors.terms().size());
        });
        boolean sorted = IntStream.range(1, keys.size()).allMatch(i -> compare(keys.get(i - 1), keys.get(i)) < 0);
        boolean hasVotes = Arrays.stream(rule.weights(standings, factors)).anyMatch(weight -> weight > 0);
        return from.isComplete() && sorted && hasVotes
                ? of(number, millis, previous, seed, rule, factors, level, keys, standings, hasher)
                : null;
    }
}
