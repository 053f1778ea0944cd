package io.murmur.sidecar.cli.voting;

import io.murmur.config.text.Formats;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.proof.CertificateCheck.RejectionReason;
import io.murmur.voting.proof.CertificateCheck.Verification;
import io.murmur.voting.proof.EquivocationProof;
import io.murmur.voting.proof.Question;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The verdict of {@code murmur verify} on a certificate or on evidence. Component names are JSON fields.
 *
 * @param reason the machine-readable reason for a rejection
 * @param message the human-readable reason for a rejection
 */
record VerifyResult(
        boolean accepted,
        @Nullable String reason,
        @Nullable String message,
        @Nullable Decision decision,
        @Nullable Liar liar,
        @Nullable Boolean revocationsChecked,
        @Nullable Boolean revocationsPartial) {
    /**
     * A voter that signed conflicting messages.
     *
     * @param lie the kind of message: answers, proposals or votes
     */
    record Liar(String id, @Nullable String name, String lie) {}

    /**
     * A verified result.
     *
     * @param id the question's id
     * @param outcome decided, no_quorum or cancelled
     * @param choice the winning choice, if the outcome is decided
     * @param time when the answers were counted, in UTC
     * @param quorum the minimum weight that decides
     * @param weight the total weight of all voters
     * @param postQuantum the state of its countersignatures: absent, unchecked or verified
     */
    record Decision(
            String id,
            String question,
            String outcome,
            @Nullable String choice,
            String time,
            long quorum,
            long weight,
            List<Voter> voters,
            String postQuantum) {}

    /**
     * One voter's part in a result.
     *
     * @param answer its choice, if one was counted
     * @param signed whether it signed the result
     * @param countersigned whether it countersigned the result; absent unless countersignatures were verified
     */
    record Voter(
            String id,
            @Nullable String name,
            int weight,
            @Nullable String answer,
            boolean signed,
            @Nullable Boolean countersigned) {}

    static VerifyResult rejected(RejectionReason why, String message) {
        return rejected(Encodings.lower(why), message);
    }

    static VerifyResult rejected(String reason, String message) {
        return new VerifyResult(false, reason, message, null, null, null, null);
    }

    static VerifyResult accepted(EquivocationProof found, Map<Bytes, String> names) {
        Liar liar = new Liar(
                Display.id(found.key()),
                names.get(found.key()),
                Encodings.lower(found.evidence().kind()));
        return new VerifyResult(true, null, null, null, liar, null, null);
    }

    /** Describes a valid result. {@code countersigners} is null unless their signatures were verified. */
    static VerifyResult accepted(
            Verification.Accepted found,
            Map<Bytes, String> names,
            String postQuantum,
            @Nullable List<Integer> countersigners) {
        Epoch epoch = found.decision().trail().end();
        Question question = found.question();
        QuestionResult result = found.result();
        Set<Integer> signed = found.decision().certificate().precommits().stream()
                .map(Vote::voter)
                .collect(Collectors.toSet());
        List<Voter> voters = IntStream.range(0, epoch.voters().size())
                .mapToObj(number -> {
                    EpochVoter voter = epoch.voters().get(number);
                    return new Voter(
                            Display.id(voter.key()),
                            names.get(voter.key()),
                            voter.weight(),
                            choice(question, result.answer(number)),
                            signed.contains(number),
                            countersigners == null ? null : countersigners.contains(number));
                })
                .toList();
        VoterSet all = epoch.voterSet();
        return new VerifyResult(
                true,
                null,
                null,
                new Decision(
                        result.question().hex(),
                        question.text(),
                        Encodings.lower(result.outcome()),
                        choice(question, result.choice()),
                        Formats.time(found.decision().certificate().block().millis()),
                        all.quorum(),
                        all.total(),
                        voters,
                        postQuantum),
                null,
                null,
                null);
    }

    /** Records whether a decision's signers were compared with revocations. */
    VerifyResult checked(List<RevocationList> revocations) {
        return new VerifyResult(
                accepted,
                reason,
                message,
                decision,
                liar,
                !revocations.isEmpty(),
                RevocationList.anyPartial(revocations));
    }

    private static @Nullable String choice(Question question, int number) {
        return number == 0 ? null : question.choices().get(number - 1);
    }

    /** Prints the human-readable form. */
    void print(PrintWriter out) {
        if (liar != null) {
            String name = liar.name == null ? liar.id : Display.line(liar.name) + " (" + liar.id + ")";
            out.println(
                    "verified: voter " + name + " lied. It signed two " + liar.lie + " where an honest one signs one");
            return;
        }
        if (decision == null) {
            out.println("REFUSED: " + message);
            return;
        }
        out.println("verified: the voters agreed on this");
        out.println("question  " + Display.line(decision.question));
        out.println("result    " + result(decision));
        out.println("time      " + decision.time);
        out.println("quorum    " + decision.quorum + " of a weight of " + decision.weight);
        out.println("security  " + security(decision));
        out.println("id        " + decision.id);
        Table table = new Table("VOTER", "ID", "WEIGHT", "ANSWER", "SIGNED");
        for (Voter voter : decision.voters) {
            table.row(
                    voter.name == null ? "-" : Display.line(voter.name),
                    voter.id,
                    Integer.toString(voter.weight),
                    voter.answer == null ? "-" : Display.line(voter.answer),
                    signatures(voter));
        }
        table.print(out);
        out.println(RevokedSigners.conclusion(revocationsPartial));
    }

    private static String signatures(Voter voter) {
        if (voter.countersigned == null) {
            return voter.signed ? "yes" : "-";
        }
        if (voter.countersigned) {
            return voter.signed ? "Ed25519, ML-DSA-87" : "ML-DSA-87";
        }
        return voter.signed ? "Ed25519" : "-";
    }

    private static String security(Decision decided) {
        return switch (decided.postQuantum) {
            case "verified" -> "post-quantum: a quorum signed with Ed25519, and a quorum with ML-DSA-87";
            case "unchecked" -> "classical: its countersignatures are checked only with --post-quantum";
            default -> "classical only: it has no post-quantum countersignatures";
        };
    }

    private static String result(Decision decided) {
        if (decided.choice != null) {
            return VotingText.choice(decided.choice);
        }
        return decided.outcome.equalsIgnoreCase(QuestionOutcome.CANCELLED.name())
                ? "none: the question was cancelled"
                : "none: no choice had a quorum";
    }
}
