package io.murmur.sidecar.cli.voting;

import io.murmur.config.text.Formats;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.roll.RollFile;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.census.proof.RollHeader;
import io.murmur.voting.proof.Question;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The verdict of {@code murmur verify} on the certificate of a census. Component names are JSON fields.
 *
 * @param reason the machine-readable reason for a rejection
 * @param message the human-readable reason for a rejection
 */
record CensusVerdict(
        boolean accepted,
        @Nullable String reason,
        @Nullable String message,
        @Nullable Result census,
        @Nullable Boolean revocationsChecked,
        @Nullable Boolean revocationsPartial) {
    /**
     * A verified result.
     *
     * @param until the question's deadline, in UTC
     * @param roll the root of the roll
     * @param signers the number of agents that signed the choice
     * @param agents the number of agents on the roll
     * @param signed the weight of the signers
     * @param quorum the minimum weight that decides
     * @param weight the weight of the whole roll
     */
    record Result(
            String id,
            String question,
            String choice,
            String until,
            String roll,
            int signers,
            int agents,
            long signed,
            long quorum,
            long weight) {}

    static CensusVerdict of(Path file, Path rollFile, Bytes authority, RevokedSigners revoked)
            throws SwarmFileException {
        CensusCertificate certificate;
        try {
            certificate = CensusCertificate.read(SwarmFile.CENSUS.bytes(file));
        } catch (SwarmFileException e) {
            if (e.isDamaged()) {
                return rejected("unreadable", String.valueOf(e.getMessage()));
            }
            throw e;
        }
        if (certificate == null) {
            return rejected("unreadable", "it is damaged, or has an unsupported format version");
        }
        // Before the roll is read, which would blame another authority's certificate on the roll.
        return certificate.question().roll().isSignedBy(authority, new VoteSignatures(), new Hasher())
                ? of(certificate, RollFile.read(rollFile, authority), authority, revoked)
                : otherAuthority();
    }

    private static CensusVerdict of(CensusCertificate certificate, Roll roll, Bytes authority, RevokedSigners revoked) {
        return switch (certificate.verify(roll, authority, new VoteSignatures(), new Hasher())) {
            case VALID ->
                revoked.leaveQuorum(certificate, roll)
                        ? new CensusVerdict(
                                true,
                                null,
                                null,
                                result(certificate, roll),
                                !revoked.lists().isEmpty(),
                                RevocationList.anyPartial(revoked.lists()))
                        : rejected(RevokedSigners.REASON, RevokedSigners.MESSAGE);
            case WRONG_AUTHORITY -> otherAuthority();
            case WRONG_ROLL ->
                rejected(
                        "other_roll",
                        "it is a census of another roll, "
                                + certificate.question().roll().root().hex());
            case NO_QUORUM -> rejected("no_quorum", "too few agents signed it");
            case WRONG_SIGNATURE ->
                rejected("forged_signature", "these agents did not sign this choice for this question");
        };
    }

    private static Result result(CensusCertificate certificate, Roll roll) {
        Question question = certificate.question().question();
        RollHeader header = roll.header();
        return new Result(
                certificate.question().id(new Hasher()).hex(),
                question.text(),
                question.choices().get(certificate.choice() - 1),
                Formats.time(question.endMillis()),
                header.root().hex(),
                certificate.places().cardinality(),
                header.size(),
                certificate.weight(roll),
                header.quorum(),
                header.weight());
    }

    private static CensusVerdict otherAuthority() {
        return rejected("other_authority", "this authority did not sign its roll");
    }

    static CensusVerdict rejected(String reason, String message) {
        return new CensusVerdict(false, reason, message, null, null, null);
    }

    /** Prints the human-readable form. */
    void print(PrintWriter out) {
        if (census == null) {
            out.println("REFUSED: " + message);
            return;
        }
        out.println("verified: more than two thirds of the roll chose this");
        out.println("question  " + Display.line(census.question));
        out.println("result    " + VotingText.choice(census.choice));
        out.println("deadline  " + census.until);
        out.println("roll      " + census.roll);
        out.println("signed    by " + census.signers + " of " + census.agents + " agents, with " + census.signed
                + " of a weight of " + census.weight + "; the quorum is " + census.quorum);
        out.println("id        " + census.id);
        out.println(RevokedSigners.conclusion(revocationsPartial));
    }
}
