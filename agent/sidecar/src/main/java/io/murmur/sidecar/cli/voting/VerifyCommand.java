package io.murmur.sidecar.cli.voting;

import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.hierarchical.voting.proof.CertificateCheck;
import io.murmur.hierarchical.voting.proof.CertificateCheck.Finding;
import io.murmur.hierarchical.voting.proof.CertificateCheck.Refusal;
import io.murmur.hierarchical.voting.proof.EpochTrail;
import io.murmur.hierarchical.voting.proof.ProvenLie;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.security.VoteSignatures;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "verify",
        description =
                "Check a decision, or evidence against a voter, without an agent. Success says that the voters agreed on the"
                        + " decision, whatever they chose; or that the voter lied.")
public final class VerifyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The certificate of the decision, or the evidence.")
    private Path file = Path.of("");

    @Option(
            names = "--authority",
            paramLabel = "FILE",
            required = true,
            description = "The public key of the swarm's authority, from somebody you trust.")
    private Path authority = Path.of("");

    @Option(
            names = "--passport",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Passports of voters, to show their names beside their ids.")
    private List<Path> passports = new ArrayList<>();

    @Option(
            names = "--voters",
            paramLabel = "FILE",
            description = "The present voters, from `murmur voters --out` or `murmur ca found`. Refuses a decision"
                    + " unless its signers have more than a third of their weight.")
    private @Nullable Path voters;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private final SignatureCheck signatures = new VoteSignatures();

    @Override
    public Integer call() throws SwarmFileException {
        Bytes trusted = SwarmFile.AUTHORITY.read(authority);
        VerifyResult verdict = verdict(trusted, names(trusted));
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(Json.text(verdict));
        } else {
            verdict.print(out);
        }
        return verdict.accepted() ? 0 : Failure.NO;
    }

    private VerifyResult verdict(Bytes trusted, Map<Bytes, String> names) throws SwarmFileException {
        Epoch present = voters == null ? null : present(voters, trusted);
        Bytes encoded;
        try {
            if (SwarmFile.EVIDENCE.isIn(file)) {
                return verdict(SwarmFile.EVIDENCE.read(file), trusted, names);
            }
            encoded = SwarmFile.CERTIFICATE.bytes(file);
        } catch (SwarmFileException e) {
            if (e.isDamaged()) {
                return VerifyResult.refused(Refusal.UNREADABLE, String.valueOf(e.getMessage()));
            }
            throw e;
        }
        return switch (new CertificateCheck(signatures, new Hasher()).check(encoded, trusted)) {
            case Finding.Accepted accepted
            when present != null && !CertificateCheck.isByPresentVoters(accepted.decision(), present) ->
                VerifyResult.refused(Refusal.FORMER_VOTERS, words(Refusal.FORMER_VOTERS));
            case Finding.Accepted accepted -> VerifyResult.accepted(accepted, names);
            case Finding.Refused(Refusal why) -> VerifyResult.refused(why, words(why));
        };
    }

    private Epoch present(Path given, Bytes trusted) throws SwarmFileException {
        EpochTrail trail = SwarmFile.FOUNDING.isIn(given)
                ? new EpochTrail(SwarmFile.FOUNDING.read(given), List.of())
                : SwarmFile.VOTERS.read(given);
        if (new CertificateCheck(signatures, new Hasher()).refusal(trail, trusted) != null) {
            throw new Failure(Failure.MISUSE, given + " does not hold voters of this authority");
        }
        return trail.end();
    }

    private VerifyResult verdict(ProvenLie lie, Bytes trusted, Map<Bytes, String> names) {
        Refusal why = lie.refusal(trusted, signatures, new Hasher());
        return why == null ? VerifyResult.accepted(lie, names) : VerifyResult.refused(why, words(why));
    }

    private static String words(Refusal why) {
        return switch (why) {
            case UNREADABLE -> "it is damaged, or of a version that this program does not know";
            case OTHER_AUTHORITY -> "this authority did not sign its voters";
            case OTHER_EPOCH -> "other voters than these decided it";
            case FALSE_COUNT -> "the votes do not give this result";
            case UNKNOWN_VOTER -> "somebody signed it who is no voter";
            case NO_QUORUM -> "too few voters signed it";
            case FORGED_SIGNATURE -> "a voter's signature is forged";
            case OTHER_QUESTION -> "it answers another question";
            case FORMER_VOTERS -> "former voters signed it, and the present ones may have decided otherwise";
        };
    }

    /** The names of voters by their public keys. */
    private Map<Bytes, String> names(Bytes trusted) throws SwarmFileException {
        Map<Bytes, String> names = new HashMap<>();
        for (Path each : passports) {
            Passport passport = SwarmFile.PASSPORT.read(each);
            // an expired passport still says whose key it was
            long then = passport.fromMillis();
            if (passport.flaw(trusted, then, signatures, new Hasher()) != null) {
                throw new Failure(Failure.NO, each + " is not signed by this authority");
            }
            names.put(passport.key(), passport.name());
        }
        return names;
    }
}
