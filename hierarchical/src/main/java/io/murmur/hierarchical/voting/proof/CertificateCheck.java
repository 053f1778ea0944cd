package io.murmur.hierarchical.voting.proof;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.hierarchical.voting.agreement.Vote;
import io.murmur.hierarchical.voting.agreement.VoterSet;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks certificates as a stranger does, who trusts the authority of the swarm and no agent. */
public final class CertificateCheck {
    private final SignatureCheck signatures;
    private final Hasher hasher;

    /** Why a certificate proves nothing. */
    public enum Refusal {
        /** The bytes are no record of a decision. */
        UNREADABLE,
        /** The authority did not sign the voters. */
        OTHER_AUTHORITY,
        /** The block is of an epoch with other voters. */
        OTHER_EPOCH,
        /** A result is not the one that its answers give. */
        FALSE_COUNT,
        /** Somebody signed that is no voter. */
        UNKNOWN_VOTER,
        /** The voters that signed make no quorum. */
        NO_QUORUM,
        /** A voter did not sign this block. */
        FORGED_SIGNATURE,
        /** The block has no result of this question. */
        OTHER_QUESTION,
        /** Too few of the voters that signed still have a vote. */
        FORMER_VOTERS
    }

    /** What came of a check. */
    public sealed interface Finding {
        /**
         * The voters agreed on this.
         *
         * @param result that of the question
         */
        record Accepted(DecisionProof decision, Question question, QuestionResult result) implements Finding {}

        /** This proves nothing. */
        record Refused(Refusal why) implements Finding {}
    }

    /** Makes a check that uses the signatures and hashes of a host. */
    public CertificateCheck(SignatureCheck signatures, Hasher hasher) {
        this.signatures = signatures;
        this.hasher = hasher;
    }

    /** Checks the encoding of a {@link DecisionProof} against the public key of an authority. */
    public Finding check(Bytes encoded, Bytes authority) {
        DecisionProof decision = DecisionProof.read(encoded, hasher);
        Question question = decision == null ? null : Question.read(decision.encodedQuestion());
        if (decision == null || question == null) {
            return new Finding.Refused(Refusal.UNREADABLE);
        }
        Refusal refusal = refusal(decision.trail(), authority);
        if (refusal == null) {
            refusal = refusal(decision.certificate(), decision.trail().end());
        }
        if (refusal != null) {
            return new Finding.Refused(refusal);
        }
        Hash id = decision.question(hasher);
        return decision.certificate().block().results().stream()
                .filter(result -> result.question().equals(id))
                .findFirst()
                .map(result -> answers(decision, question, result))
                .orElse(new Finding.Refused(Refusal.OTHER_QUESTION));
    }

    /**
     * Returns whether a decision that {@link #check} accepted can be trusted although former voters keep their keys. Its signers
     * must have more than a third of the present weight, so that one is honest, unless the authority named them later.
     */
    public static boolean isByPresentVoters(DecisionProof decision, Epoch present) {
        Epoch deciding = decision.trail().end();
        VoterSet voters = present.voterSet();
        long weight = decision.certificate().precommits().stream()
                .mapToInt(vote ->
                        present.voter(deciding.voters().get(vote.voter()).key()))
                .filter(voter -> voter >= 0)
                .mapToLong(voters::weight)
                .sum();
        return deciding.naming() > present.naming() || voters.hasHonest(weight);
    }

    /** Returns why a trail does not lead from an epoch of the authority to its end; null if it does. */
    public @Nullable Refusal refusal(EpochTrail trail, Bytes authority) {
        if (!trail.start().isBy(authority, signatures, hasher)) {
            return Refusal.OTHER_AUTHORITY;
        }
        Epoch epoch = trail.start().epoch();
        for (EpochTrail.Link link : trail.links()) {
            Refusal refusal = refusal(link.certificate(), epoch);
            if (refusal != null) {
                return refusal;
            }
            if (!link.epoch().changes(epoch)
                    || !link.certificate()
                            .block()
                            .nextEpoch()
                            .equals(link.epoch().hash())) {
                return Refusal.OTHER_EPOCH;
            }
            epoch = link.epoch();
        }
        return null;
    }

    private static Finding answers(DecisionProof decision, Question question, QuestionResult result) {
        int voters = decision.trail().end().voters().size();
        int choices = question.choices().size();
        boolean named = result.choice() <= choices
                && IntStream.range(0, voters).allMatch(voter -> result.answer(voter) <= choices);
        return named ? new Finding.Accepted(decision, question, result) : new Finding.Refused(Refusal.FALSE_COUNT);
    }

    /** Returns why a certificate proves nothing about its block; null if voters of this epoch that make a quorum signed it. */
    public @Nullable Refusal refusal(Certificate certificate, Epoch epoch) {
        VoterSet voters = epoch.voterSet();
        Block block = certificate.block();
        List<Vote> precommits = certificate.precommits();
        if (block.epoch() != epoch.number()) {
            return Refusal.OTHER_EPOCH;
        }
        if (!block.addsUp(voters)) {
            return Refusal.FALSE_COUNT;
        }
        if (precommits.stream().anyMatch(vote -> vote.voter() >= voters.size())) {
            return Refusal.UNKNOWN_VOTER;
        }
        // counted first, because signatures cost far more
        if (!voters.decides(precommits.stream()
                .mapToLong(vote -> voters.weight(vote.voter()))
                .sum())) {
            return Refusal.NO_QUORUM;
        }
        boolean genuine = precommits.stream()
                .allMatch(vote -> signatures.isBy(
                        epoch.voters().get(vote.voter()).key(), vote.subject(epoch.hash(), hasher), vote.signature()));
        return genuine ? null : Refusal.FORGED_SIGNATURE;
    }
}
