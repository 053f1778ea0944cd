package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Phase;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.CertificateCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks the safety invariants of the honest voters. */
final class AgreementChecker {
    private final VotedQuestion question;
    private final CertificateCheck verifier;
    private final Hasher hasher;
    private final Map<Turn, Signed> signed = new HashMap<>();
    private final Map<Integer, Vote> locks = new HashMap<>();
    private final Map<Integer, Hash> decided = new TreeMap<>();
    private final Map<Hash, Integer> blocks = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private int rounds;

    /**
     * A slot in which an honest voter signs at most one message.
     *
     * @param phase null for a proposal
     */
    private record Turn(int voter, int round, @Nullable Phase phase) {}

    AgreementChecker(VotedQuestion question, IdealSignatures signatures, Hasher hasher) {
        this.question = question;
        this.verifier = new CertificateCheck(signatures::verify, hasher);
        this.hasher = hasher;
    }

    /** Records a message that an honest voter sent. */
    void onSent(Signed message) {
        Turn turn = new Turn(message.voter(), message.round(), message instanceof Vote vote ? vote.phase() : null);
        Signed before = signed.putIfAbsent(turn, message);
        if (before != null && !before.equals(message)) {
            violations.add("voter " + turn.voter() + " contradicts itself in round " + turn.round());
        }
        if (message instanceof Vote vote && !vote.choice().isNil()) {
            voted(vote);
        }
    }

    /**
     * A precommit locks its voter. It may prevote another block only if a quorum prevoted that one in a later round.
     */
    private void voted(Vote vote) {
        Vote lock = locks.get(vote.voter());
        boolean isLater = lock == null || vote.round() > lock.round();
        if (vote.phase() == Phase.PRECOMMIT && isLater) {
            locks.put(vote.voter(), vote);
        } else if (lock != null
                && isLater
                && !vote.choice().block().equals(lock.choice().block())
                && vote.choice().validRound() < lock.round()) {
            violations.add("voter " + vote.voter() + " is locked on a block since round " + lock.round()
                    + ", and votes for another one in round " + vote.round());
        }
    }

    /** Records an honest voter's decision. A voter decides again after a crash. */
    void onDecision(int voter, Decision decision) {
        Block block = decision.block();
        Hash before = decided.putIfAbsent(voter, block.hash());
        if (before != null && !before.equals(block.hash())) {
            violations.add("voter " + voter + " decides another block after a crash");
        }
        if (blocks.putIfAbsent(block.hash(), voter) == null && blocks.size() > 1) {
            violations.add("voter " + voter + " decides another block than voter "
                    + blocks.values().iterator().next());
        }
        Certificate certificate = Certificate.of(decision);
        rounds = Math.max(rounds, certificate.round() + 1);
        Certificate read = Certificate.read(certificate.encode(), hasher);
        CertificateCheck.RejectionReason refusal =
                read == null ? CertificateCheck.RejectionReason.UNREADABLE : verifier.verify(read, question.epoch());
        if (refusal != null) {
            violations.add("the certificate of voter " + voter + " proves nothing: " + refusal);
        }
    }

    /** Returns whether the run can stop: all honest voters have decided, or an invariant is violated. */
    boolean isOver(int honest) {
        return decided.size() == honest || !violations.isEmpty();
    }

    /** Returns how many honest voters have decided. */
    int deciders() {
        return decided.size();
    }

    /** Returns how many rounds the decision took. */
    int rounds() {
        return rounds;
    }

    List<String> violations() {
        return List.copyOf(violations);
    }
}
