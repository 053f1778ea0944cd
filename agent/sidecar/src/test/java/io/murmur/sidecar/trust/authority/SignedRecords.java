package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.BlockChoice;
import io.murmur.voting.agreement.Phase;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.epoch.QuorumLevel;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.Standing;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EpochTrail;
import io.murmur.voting.proof.Question;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Builds certificates with Murmur's own classes and real signatures. */
final class SignedRecords {
    static final String QUESTION = "roll out v2";

    private static final long MILLIS = 1_800_000_000_000L;

    private final Hasher hasher = new Hasher();
    private final OwnerKey authority = key(0);
    private final List<OwnerKey> voters;

    SignedRecords(int size) {
        voters = IntStream.rangeClosed(1, size)
                .mapToObj(this::key)
                .sorted((one, other) -> Arrays.compareUnsigned(
                        one.publicKey().toArray(), other.publicKey().toArray()))
                .toList();
    }

    /** Returns the secret key of a voter, by its index in the epoch. */
    OwnerKey voter(int voter) {
        return voters.get(voter);
    }

    OwnerKey authorityKey() {
        return authority;
    }

    private OwnerKey key(int number) {
        byte[] secret = new byte[OwnerKey.SECRET_BYTES];
        Arrays.fill(secret, (byte) number);
        return OwnerKey.of(secret, hasher);
    }

    Bytes authority() {
        return authority.publicKey();
    }

    Epoch epoch(@Nullable Epoch before, WeightRule rule, QuorumLevel level, List<Standing> standings) {
        return epoch(before, rule, FactorRule.NONE, level, standings);
    }

    Epoch epoch(
            @Nullable Epoch before, WeightRule rule, FactorRule factors, QuorumLevel level, List<Standing> standings) {
        List<EpochVoter> listed = IntStream.range(0, voters.size())
                .mapToObj(voter -> new EpochVoter(voters.get(voter).publicKey(), 0, standings.get(voter)))
                .toList();
        int number = before == null ? 0 : before.number() + 1;
        Hash previous = before == null ? Hash.ZERO : before.hash();
        Epoch unweighted = new Epoch(number, MILLIS, previous, Hash.ZERO, rule, factors, level, listed, Hash.ZERO);
        return Objects.requireNonNull(Epoch.read(unweighted.encode(), hasher));
    }

    /** Returns a link to {@code next} that all voters of {@code before} have signed. */
    EpochTrail.Link link(Epoch before, Epoch next) {
        BitSet heard = new BitSet();
        heard.set(voters.size() - 1);
        VoterReport report = new VoterReport(0, heard, new BitSet(), new BitSet());
        Block block = Block.of(before.number(), 5, Hash.ZERO, MILLIS, List.of(), report, next.hash(), hasher);
        return new EpochTrail.Link(signed(block, before, _ -> true), next);
    }

    DecisionProof record(Epoch first, List<EpochTrail.Link> links, int[] answers, IntPredicate signs) {
        EpochTrail trail =
                new EpochTrail(new SignedEpoch(first, authority.sign(SignedEpoch.subject(first, hasher))), links);
        Epoch epoch = trail.end();
        byte[] key = OwnedKey.of(Hash.of(1, 2, 0, 0), "murmur/question/1".getBytes(StandardCharsets.UTF_8));
        Bytes question = new Question(QUESTION, Question.YES_OR_NO, MILLIS + 600_000).encode();
        QuestionResult result = QuestionResult.of(Question.id(key, question, hasher), answers, epoch.voterSet(), false);
        Hash previous = Hash.of(6, 6, 6, 6);
        Block block =
                Block.of(epoch.number(), 7, previous, MILLIS, List.of(result), VoterReport.NONE, Hash.ZERO, hasher);
        return new DecisionProof(trail, Bytes.of(key), question, signed(block, epoch, signs));
    }

    private Certificate signed(Block block, Epoch epoch, IntPredicate signs) {
        BlockChoice choice = new BlockChoice(block.hash(), -1);
        List<Vote> precommits = IntStream.range(0, voters.size())
                .filter(signs)
                .mapToObj(voter -> new Vote(block.height(), 2, voter, Phase.PRECOMMIT, choice, Bytes.NONE))
                .map(vote -> vote.signed(voters.get(vote.voter()).sign(vote.subject(epoch.hash(), hasher))))
                .toList();
        return new Certificate(block, 2, precommits);
    }
}
