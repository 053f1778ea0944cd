package io.murmur.sidecar.cli.voting;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.MlDsa;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.countersign.CountersignatureCheck;
import io.murmur.voting.countersign.CountersignatureCheck.Flaw;
import io.murmur.voting.countersign.Countersignatures;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.CertificateCheck;
import io.murmur.voting.proof.CertificateCheck.RejectionReason;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code murmur verify} that concerns a certificate's countersignatures.
 *
 * @param authority the authority's Ed25519 public key
 * @param postQuantumAuthority its ML-DSA-87 public key; null unless countersignatures are demanded
 */
record PostQuantumVerifier(Bytes authority, @Nullable Bytes postQuantumAuthority) {

    /** Returns the authority's ML-DSA-87 public key from the file that also has its other key. */
    static Bytes authorityIn(Path file) throws SwarmFileException {
        if (!SwarmFile.POST_QUANTUM_AUTHORITY.matches(file)) {
            throw Failure.misuse(
                    file + " has no post-quantum key: pass the file authority-pq.pub, which `murmur ca attest` writes");
        }
        return SwarmFile.POST_QUANTUM_AUTHORITY.read(file);
    }

    /**
     * Returns the final verdict on a file whose classical part is valid.
     *
     * @param current the voters that must be among the signers, or null
     */
    VerifyResult verdict(
            Path file,
            CertificateCheck.Verification.Accepted accepted,
            @Nullable Epoch current,
            Map<Bytes, String> names) {
        if (!SwarmFile.COUNTERSIGNATURES.matches(file)) {
            return postQuantumAuthority == null
                    ? VerifyResult.accepted(accepted, names, "absent", null)
                    : VerifyResult.rejected(
                            "classical_only",
                            "it is classical only: save it with `murmur decisions ID --out FILE --post-quantum`");
        }
        Countersignatures given;
        try {
            given = SwarmFile.COUNTERSIGNATURES.read(file);
        } catch (SwarmFileException e) {
            return VerifyResult.rejected(RejectionReason.UNREADABLE, String.valueOf(e.getMessage()));
        }
        if (postQuantumAuthority == null) {
            return VerifyResult.accepted(accepted, names, "unchecked", null);
        }
        Flaw flaw = new CountersignatureCheck(new VoteSignatures(), MlDsa::verify, new Hasher())
                .verify(accepted.decision(), given, authority, postQuantumAuthority);
        if (flaw != null) {
            return VerifyResult.rejected(Encodings.lower(flaw), explain(flaw));
        }
        return current == null || CertificateCheck.isByPresentVoters(accepted.decision(), given.signers(), current)
                ? VerifyResult.accepted(accepted, names, "verified", given.signers())
                : VerifyResult.rejected(
                        RejectionReason.FORMER_VOTERS,
                        "former voters countersigned it, and the current ones may have decided otherwise");
    }

    private static String explain(Flaw flaw) {
        return switch (flaw) {
            case NOT_ATTESTED -> "this authority's post-quantum key did not attest its voters";
            case NO_POST_QUANTUM_QUORUM -> "too few voters countersigned it";
            case FORGED_COUNTERSIGNATURE -> "a voter's countersignature is forged";
        };
    }
}
