package io.murmur.sidecar.cli.voting;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.cli.kv.VerifyProof;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.CertificateCheck;
import io.murmur.voting.proof.CertificateCheck.RejectionReason;
import io.murmur.voting.proof.CertificateCheck.Verification;
import io.murmur.voting.proof.EpochTrail;
import io.murmur.voting.proof.EquivocationProof;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "verify",
        description =
                "Verify the proof of a key, a decision, or evidence against a voter, without an agent. Success means that"
                        + " the signers held what is printed, even if that is nothing; that the voters agreed on the decision, whatever they chose;"
                        + " or that the voter lied.",
        footerHeading = "%nExample:%n",
        footer = "  murmur verify balance.proof --authority authority.pub --signers 3 --max-age 1h")
public final class VerifyCommand extends CliCommand {
    @Parameters(paramLabel = "FILE", description = "The proof, the certificate of the decision, or the evidence.")
    private Path file = Path.of("");

    @Option(
            names = "--authority",
            paramLabel = "FILE",
            description = "The public key of the swarm's authority, from a source that you trust.")
    private @Nullable Path authority;

    @Option(
            names = "--revocations",
            paramLabel = "FILE",
            description = "The output of `murmur revocations --out`, from a source that you trust."
                    + " The signers that it excludes do not count.")
    private @Nullable Path revocations;

    @Mixin
    private VerifyProof proof = new VerifyProof();

    @Option(
            names = "--passport",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Passports of voters, to show their names next to their ids.")
    private List<Path> passports = new ArrayList<>();

    @Option(
            names = "--voters",
            paramLabel = "FILE",
            description = "The current voters, from `murmur voters --out` or `murmur ca found`. Rejects a decision"
                    + " unless its signers have more than a third of their weight.")
    private @Nullable Path voters;

    @Option(
            names = "--post-quantum",
            description =
                    "Also demand a quorum of ML-DSA-87 countersignatures. --authority must be the file authority-pq.pub.")
    private boolean postQuantum;

    @Option(
            names = "--roll",
            paramLabel = "FILE",
            description = "For the certificate of a census: the roll, from `murmur ca roll`.")
    private @Nullable Path roll;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private final SignatureCheck signatures = new VoteSignatures();

    @Override
    public Integer call() throws SwarmFileException {
        if (proof.isWanted()) {
            if (roll != null || voters != null || !passports.isEmpty() || postQuantum) {
                throw Failure.misuse("the proof of a key takes no --roll, --voters, --passport or --post-quantum");
            }
            return proof.verify(new InputFile(file.toString()), authorities(), revocations(), json, out());
        }
        if (authority == null) {
            throw Failure.misuse("specify what you trust with --authority FILE or, for a proof, --signer or --root");
        }
        if ((file.toString().equals("-") && !Files.exists(file)) || SwarmFile.PROOF.matches(file)) {
            throw Failure.misuse(VerifyProof.SAY_SIGNERS);
        }
        Bytes trusted = SwarmFile.AUTHORITY.read(authority);
        if (roll != null || SwarmFile.CENSUS.matches(file)) {
            return census(trusted);
        }
        VerifyResult verdict = verdict(trusted, names(trusted));
        verdict = verdict.decision() == null ? verdict : verdict.checked(revocations());
        return report(verdict, verdict::print, verdict.accepted());
    }

    private int report(Record verdict, Consumer<PrintWriter> asText, boolean accepted) {
        if (json) {
            out().println(Json.text(verdict));
        } else {
            asText.accept(out());
        }
        return accepted ? 0 : Failure.NEGATIVE;
    }

    private List<Bytes> authorities() throws SwarmFileException {
        return authority == null ? List.of() : SwarmFile.AUTHORITY.readAll(authority);
    }

    private List<RevocationList> revocations() throws SwarmFileException {
        if (revocations != null && authority == null) {
            throw Failure.misuse("--revocations needs --authority, whose key verifies them");
        }
        return revocations == null ? List.of() : RevocationList.readAll(revocations, authorities(), signatures);
    }

    private int census(Bytes trusted) throws SwarmFileException {
        if (roll == null || voters != null || !passports.isEmpty() || postQuantum) {
            throw Failure.misuse(
                    "the certificate of a census needs --roll, and takes no --voters, --passport or --post-quantum");
        }
        CensusVerdict verdict = CensusVerdict.of(file, roll, trusted, new RevokedSigners(revocations()));
        return report(verdict, verdict::print, verdict.accepted());
    }

    private VerifyResult verdict(Bytes trusted, Map<Bytes, String> names) throws SwarmFileException {
        Epoch current = voters == null ? null : readVoters(voters, trusted);
        PostQuantumVerifier countersigned = new PostQuantumVerifier(
                trusted, postQuantum ? PostQuantumVerifier.authorityIn(Objects.requireNonNull(authority)) : null);
        Bytes encoded;
        try {
            if (!postQuantum && SwarmFile.EVIDENCE.matches(file)) {
                return verdict(SwarmFile.EVIDENCE.read(file), trusted, names);
            }
            encoded = SwarmFile.CERTIFICATE.bytes(file);
        } catch (SwarmFileException e) {
            if (e.isDamaged()) {
                return VerifyResult.rejected(RejectionReason.UNREADABLE, String.valueOf(e.getMessage()));
            }
            throw e;
        }
        return switch (new CertificateCheck(signatures, new Hasher()).check(encoded, trusted)) {
            case Verification.Accepted accepted
            when current != null && !CertificateCheck.isByPresentVoters(accepted.decision(), current) ->
                VerifyResult.rejected(RejectionReason.FORMER_VOTERS, explain(RejectionReason.FORMER_VOTERS));
            case Verification.Accepted accepted
            when !new RevokedSigners(revocations()).leaveQuorum(accepted.decision()) ->
                VerifyResult.rejected(RevokedSigners.REASON, RevokedSigners.MESSAGE);
            case Verification.Accepted accepted -> countersigned.verdict(file, accepted, current, names);
            case Verification.Rejected(RejectionReason why) -> VerifyResult.rejected(why, explain(why));
        };
    }

    private Epoch readVoters(Path given, Bytes trusted) throws SwarmFileException {
        EpochTrail trail = SwarmFile.FOUNDING.matches(given)
                ? new EpochTrail(SwarmFile.FOUNDING.read(given), List.of())
                : SwarmFile.VOTERS.read(given);
        if (new CertificateCheck(signatures, new Hasher()).verify(trail, trusted) != null) {
            throw Failure.misuse(given + " does not contain voters of this authority");
        }
        return trail.end();
    }

    private VerifyResult verdict(EquivocationProof lie, Bytes trusted, Map<Bytes, String> names) {
        RejectionReason why = lie.verify(trusted, signatures, new Hasher());
        return why == null ? VerifyResult.accepted(lie, names) : VerifyResult.rejected(why, explain(why));
    }

    private static String explain(RejectionReason why) {
        return switch (why) {
            case UNREADABLE -> "it is damaged, or has an unsupported format version";
            case OTHER_AUTHORITY -> "this authority did not sign its voters";
            case OTHER_EPOCH -> "a different voter set decided it";
            case FALSE_COUNT -> "the votes do not give this result";
            case UNKNOWN_VOTER -> "a non-voter signed it";
            case NO_QUORUM -> "too few voters signed it";
            case FORGED_SIGNATURE -> "a voter's signature is forged";
            case OTHER_QUESTION -> "it answers another question";
            case FORMER_VOTERS -> "former voters signed it, and the current ones may have decided otherwise";
        };
    }

    /** Returns the voters' names by public key. */
    private Map<Bytes, String> names(Bytes trusted) throws SwarmFileException {
        Map<Bytes, String> names = new HashMap<>();
        for (Path each : passports) {
            Passport passport = SwarmFile.CREDENTIAL.read(each).passport();
            // An expired passport still identifies the key's owner.
            long issuedMillis = passport.fromMillis();
            if (passport.validate(trusted, issuedMillis, signatures, new Hasher()) != null) {
                throw Failure.negative(each + " is not signed by this authority");
            }
            names.put(passport.key(), passport.name());
        }
        return names;
    }
}
