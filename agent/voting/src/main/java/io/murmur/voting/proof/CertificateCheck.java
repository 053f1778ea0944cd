package io.murmur.voting.proof;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Verifies certificates for a third party that trusts the swarm's authority and no agent. */
public final class CertificateCheck {
    private final SignatureCheck signatures;
    private final Hasher hasher;

    /** Why a certificate is rejected. */
    public enum RejectionReason {
        /** The bytes are not a valid {@link DecisionProof}. */
        UNREADABLE,
        /** The authority did not sign the voter set. */
        OTHER_AUTHORITY,
        /** The block belongs to another epoch. */
        OTHER_EPOCH,
        /** An outcome does not match its answers. */
        FALSE_COUNT,
        /** A signer is not in the voter set. */
        UNKNOWN_VOTER,
        /** The signers are not a quorum. */
        NO_QUORUM,
        /** A signature is invalid. */
        FORGED_SIGNATURE,
        /** The block has no result for this question. */
        OTHER_QUESTION,
        /** Too few of the signers still have a vote. */
        FORMER_VOTERS
    }

    /** The outcome of a verification. */
    public sealed interface Verification {
        /** The proof is valid, and the question has this result. */
        record Accepted(DecisionProof decision, Question question, QuestionResult result) implements Verification {}

        /** The proof is invalid. */
        record Rejected(RejectionReason why) implements Verification {}
    }

    public CertificateCheck(SignatureCheck signatures, Hasher hasher) {
        this.signatures = signatures;
        this.hasher = hasher;
    }

    /** Verifies an encoded {@link DecisionProof} against an authority's public key. */
    public Verification check(Bytes encoded, Bytes authority) {
        DecisionProof decision = DecisionProof.read(encoded, hasher);
        Question question = decision == null ? null : Question.read(decision.encodedQuestion());
        if (decision == null || question == null) {
            return new Verification.Rejected(RejectionReason.UNREADABLE);
        }
        RejectionReason refusal = verify(decision.trail(), authority);
        if (refusal == null) {
            refusal = verify(decision.certificate(), decision.trail().end());
        }
        if (refusal != null) {
            return new Verification.Rejected(refusal);
        }
        Hash id = decision.question(hasher);
        return decision.certificate().block().results().stream()
                .filter(result -> result.question().equals(id))
                .findFirst()
                .map(result -> answers(decision, question, result))
                .orElse(new Verification.Rejected(RejectionReason.OTHER_QUESTION));
    }

    /**
     * Returns whether a proof that {@link #check} accepted is trustworthy although former voters retain their keys. Its
     * signers need more than a third of the current weight, which includes an honest voter, unless the authority named
     * them after the given epoch.
     */
    public static boolean isByPresentVoters(DecisionProof decision, Epoch present) {
        return isByPresentVoters(
                decision,
                decision.certificate().precommits().stream().map(Vote::voter).toList(),
                present);
    }

    /** Applies the same test to other signers of the block, given by their indices in its epoch. */
    public static boolean isByPresentVoters(DecisionProof decision, List<Integer> signers, Epoch present) {
        Epoch deciding = decision.trail().end();
        VoterSet voters = present.voterSet();
        long weight = signers.stream()
                .mapToInt(signer -> present.voter(deciding.voters().get(signer).key()))
                .filter(voter -> voter >= 0)
                .mapToLong(voters::weight)
                .sum();
        return deciding.naming() > present.naming() || voters.hasHonest(weight);
    }

    /** Verifies each link from the authority's epoch to the trail's end. Returns null if the trail is valid. */
    public @Nullable RejectionReason verify(EpochTrail trail, Bytes authority) {
        if (!trail.start().isSignedBy(authority, signatures, hasher)) {
            return RejectionReason.OTHER_AUTHORITY;
        }
        Epoch epoch = trail.start().epoch();
        for (EpochTrail.Link link : trail.links()) {
            RejectionReason refusal = verify(link.certificate(), epoch);
            if (refusal != null) {
                return refusal;
            }
            if (!link.epoch().changes(epoch)
                    || !link.certificate()
                            .block()
                            .nextEpoch()
                            .equals(link.epoch().hash())) {
                return RejectionReason.OTHER_EPOCH;
            }
            epoch = link.epoch();
        }
        return null;
    }

    private static Verification answers(DecisionProof decision, Question question, QuestionResult result) {
        int voters = decision.trail().end().voters().size();
        int choices = question.choices().size();
        boolean named = result.choice() <= choices
                && IntStream.range(0, voters).allMatch(voter -> result.answer(voter) <= choices);
        return named
                ? new Verification.Accepted(decision, question, result)
                : new Verification.Rejected(RejectionReason.FALSE_COUNT);
    }

    /** Verifies a certificate against an epoch. Returns null if a quorum of its voters signed a consistent block. */
    public @Nullable RejectionReason verify(Certificate certificate, Epoch epoch) {
        VoterSet voters = epoch.voterSet();
        Block block = certificate.block();
        List<Vote> precommits = certificate.precommits();
        if (block.epoch() != epoch.number()) {
            return RejectionReason.OTHER_EPOCH;
        }
        if (!block.isConsistent(voters)) {
            return RejectionReason.FALSE_COUNT;
        }
        if (precommits.stream().anyMatch(vote -> vote.voter() >= voters.size())) {
            return RejectionReason.UNKNOWN_VOTER;
        }
        // check the weight first, because signatures are expensive
        if (!voters.isQuorum(precommits.stream()
                .mapToLong(vote -> voters.weight(vote.voter()))
                .sum())) {
            return RejectionReason.NO_QUORUM;
        }
        boolean authentic = precommits.stream()
                .allMatch(vote -> signatures.verify(
                        epoch.voters().get(vote.voter()).key(), vote.subject(epoch.hash(), hasher), vote.signature()));
        return authentic ? null : RejectionReason.FORGED_SIGNATURE;
    }
}
