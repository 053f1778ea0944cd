package io.murmur.voting.proof;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.BlockChoice;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Missing;
import io.murmur.voting.agreement.Phase;
import io.murmur.voting.agreement.Proposal;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Step;
import io.murmur.voting.agreement.ValidBlock;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.agreement.VoterState;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.DecisionCodec.Content;
import io.murmur.voting.voter.VoterStateCodec;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class DecisionCodecProperties {
    private final Hasher hasher = new Hasher();

    private static Hash hash(Random random) {
        return Hash.of(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
    }

    private static Bytes bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return Bytes.of(bytes);
    }

    private static BitSet bits(Random random) {
        return BitSet.valueOf(new long[] {random.nextLong() >>> random.nextInt(64)});
    }

    private Block block(Random random) {
        VoterSet voters = VoterSet.of(1, 2, 3, 4, 5);
        int[] answers = random.ints(5, 0, 4).toArray();
        QuestionResult result = QuestionResult.of(hash(random), answers, voters, random.nextInt(5) == 0);
        return Block.of(
                3,
                random.nextInt(100),
                hash(random),
                random.nextInt(99),
                List.of(result),
                report(random),
                Hash.ZERO,
                hasher);
    }

    private Proposal proposal(Random random) {
        Block block = block(random);
        return new Proposal(block.height(), 7, random.nextInt(1_000), random.nextInt(7) - 1, block, bytes(random, 64));
    }

    private static Vote vote(Random random, Phase phase) {
        BlockChoice choice = new BlockChoice(hash(random), random.nextInt(9) - 1);
        return new Vote(random.nextInt(), random.nextInt(9), random.nextInt(9), phase, choice, bytes(random, 64));
    }

    private Content content(Random random) {
        return switch (random.nextInt(6)) {
            case 0 ->
                new Content.OfBallot(
                        new Ballot(random.nextInt(9), random.nextInt(9), hash(random), 1, bytes(random, 64)));
            case 1 -> new Content.OfAgreement(2, proposal(random));
            case 2 -> new Content.OfAgreement(2, vote(random, Phase.PREVOTE));
            case 3 -> new Content.OfAgreement(2, vote(random, Phase.PRECOMMIT));
            case 4 -> {
                boolean isOfBlock = random.nextBoolean();
                yield new Content.OfMissing(
                        2,
                        new Missing(
                                5,
                                6,
                                7,
                                isOfBlock ? hash(random) : null,
                                isOfBlock && random.nextBoolean(),
                                bits(random),
                                bits(random)));
            }
            default -> new Content.OfMissingBallots(new MissingBallots(2, hash(random), bits(random)));
        };
    }

    @Property(tries = 300)
    void messagesRoundTrip(@ForAll long seed) {
        Content content = content(new Random(seed));
        assertEquals(content, DecisionCodec.read(DecisionCodec.write(content), hasher));
    }

    /** Each message has exactly one encoding. */
    @Property(tries = 300)
    void mutatedBytesAreRejectedOrCanonical(@ForAll long seed) {
        Random random = new Random(seed);
        byte[] bytes = DecisionCodec.write(content(random)).toArray();
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
        Content read = DecisionCodec.read(Bytes.of(bytes), hasher);
        assertTrue(read == null || DecisionCodec.write(read).equals(Bytes.of(bytes)));
    }

    @Property(tries = 300)
    void decodingArbitraryBytesNeverThrows(@ForAll byte[] any) {
        Bytes bytes = Bytes.of(any);
        assertDoesNotThrow(() -> DecisionCodec.read(bytes, hasher));
        assertDoesNotThrow(() -> VoterStateCodec.read(bytes, hasher));
        assertDoesNotThrow(() -> Certificate.read(bytes, hasher));
        assertDoesNotThrow(() -> SignedEpoch.read(bytes, hasher));
        assertDoesNotThrow(() -> Question.read(bytes));
    }

    private static VoterReport report(Random random) {
        return new VoterReport(random.nextInt(99), bits(random), bits(random), bits(random));
    }

    @Property(tries = 100)
    void voterStateRoundTrips(@ForAll long seed) {
        Random random = new Random(seed);
        ValidBlock valid = random.nextBoolean()
                ? null
                : new ValidBlock(proposal(random), List.of(vote(random, Phase.PREVOTE), vote(random, Phase.PREVOTE)));
        Signed own = proposal(random);
        VoterState state = new VoterState(
                random.nextInt(),
                random.nextInt(99),
                Step.PREVOTE,
                random.nextInt(9) - 1,
                hash(random),
                valid,
                random.nextBoolean() ? (Proposal) own : null,
                random.nextBoolean() ? vote(random, Phase.PREVOTE) : null,
                random.nextBoolean() ? vote(random, Phase.PRECOMMIT) : null);
        assertEquals(state, VoterStateCodec.read(VoterStateCodec.write(state), hasher));
    }

    /** The limits on a local network, under any settings: a datagram of 1,200 bytes, and one entry. */
    @Example
    void aFullBlockOfTheLargestVoterSetFitsADatagramAndAnEntry() {
        Random random = new Random(1);
        VoterSet voters =
                VoterSet.of(IntStream.range(0, Epoch.VOTERS_MAX).map(_ -> 1).toArray());
        int[] answers = random.ints(voters.size(), 1, 16).toArray();
        List<QuestionResult> results = IntStream.range(0, Block.RESULTS_MAX)
                .mapToObj(_ -> QuestionResult.of(hash(random), answers, voters, false))
                .toList();
        BitSet all = new BitSet();
        all.set(0, voters.size());
        VoterReport report = new VoterReport(1, all, all, all);
        Block block = Block.of(3, 9, hash(random), 9, results, report, hash(random), hasher);
        Proposal proposal = new Proposal(9, 7, 1, 3, block, bytes(random, 64));
        assertTrue(DecisionCodec.write(new Content.OfAgreement(2, proposal)).length()
                <= DatagramLayout.EXTENSION_BODY_BYTES);
        List<Vote> precommits = IntStream.range(0, voters.size())
                .mapToObj(voter ->
                        new Vote(9, 7, voter, Phase.PRECOMMIT, new BlockChoice(block.hash(), -1), bytes(random, 64)))
                .toList();
        assertTrue(Certificate.of(new Decision(proposal, precommits)).encode().length() <= 16_384);
    }
}
