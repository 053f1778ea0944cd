package io.murmur.voting.countersign;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.DecisionProof;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the post-quantum part of a certificate whose {@link DecisionProof} a {@link CertificateCheck} has accepted.
 * That check has followed the hashes from the first epoch to the result. This one demands ML-DSA-87 signatures wherever
 * that one relied on Ed25519.
 *
 * @param classical verifies Ed25519
 * @param postQuantum verifies ML-DSA-87
 */
public record CountersignatureCheck(SignatureCheck classical, SignatureCheck postQuantum, Hasher hasher) {

    /** Why countersignatures are rejected. */
    public enum Flaw {
        /** The authority did not attest the first epoch of the proof. */
        NOT_ATTESTED,
        /** A block lacks a quorum of countersignatures. */
        NO_POST_QUANTUM_QUORUM,
        /** A countersignature is invalid, or is not by the attested key of a voter. */
        FORGED_COUNTERSIGNATURE
    }

    /** Returns null if the countersignatures are valid under both public keys of an authority. */
    public @Nullable Flaw verify(
            DecisionProof proof, Countersignatures given, Bytes authority, Bytes postQuantumAuthority) {
        Attestation attestation = given.attestation();
        Epoch start = proof.trail().start().epoch();
        if (!attestation.epoch().equals(start.hash())
                || !attestation.isSignedBy(authority, classical, hasher)
                || !attestation.isCountersignedBy(postQuantumAuthority, postQuantum, hasher)) {
            return Flaw.NOT_ATTESTED;
        }
        List<EpochBlock> blocks =
                EpochBlock.along(proof.trail(), proof.certificate().block());
        Flaw flaw = blocks.size() == given.blocks().size() ? null : Flaw.NO_POST_QUANTUM_QUORUM;
        for (int i = 0; flaw == null && i < blocks.size(); i++) {
            flaw = verify(
                    blocks.get(i).epoch(), blocks.get(i).block(), given.blocks().get(i), attestation);
        }
        return flaw;
    }

    /**
     * Returns null if a quorum of an epoch countersigned a block. A change of weights keeps the voters and their order,
     * so the attestation of an earlier epoch of the same voters applies.
     *
     * @param given by strictly ascending voter
     */
    public @Nullable Flaw verify(Epoch epoch, Block block, List<Countersignature> given, Attestation attestation) {
        VoterSet voters = epoch.voterSet();
        if (given.stream().anyMatch(each -> each.voter() >= voters.size())) {
            return Flaw.FORGED_COUNTERSIGNATURE;
        }
        if (!voters.isQuorum(
                given.stream().mapToLong(each -> voters.weight(each.voter())).sum())) {
            return Flaw.NO_POST_QUANTUM_QUORUM;
        }
        Hash subject = Countersignature.subject(epoch, block, hasher);
        return given.stream()
                        .allMatch(each ->
                                each.isValid(attestation.fingerprint(each.voter()), subject, postQuantum, hasher))
                ? null
                : Flaw.FORGED_COUNTERSIGNATURE;
    }
}
