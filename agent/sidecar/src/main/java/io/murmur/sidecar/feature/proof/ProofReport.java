package io.murmur.sidecar.feature.proof;

import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.kv.UnsignedProof;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.proof.KeyClaim;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.proof.ProofPolicy;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a verified proof says. It has no field that the verifier's trust does not cover.
 *
 * @param verdict {@code present}, {@code expired}, {@code deleted} or {@code absent}
 * @param swarm absent unless trusted agents signed it
 * @param root the trusted root, if one was given
 * @param writer the identity of the entry's owner; absent if the proof lacks its signature
 * @param revocationsMillis the time of the newest list of revocations; absent unless they were checked
 * @param revocationsPartial whether a list is marked as partial; absent unless they were checked
 */
public record ProofReport(
        boolean verified,
        String verdict,
        String keyBase64,
        String scope,
        @Nullable String swarm,
        @Nullable String root,
        @Nullable String writer,
        @Nullable EntryDocument content,
        List<ProofPolicy.Signer> signers,
        boolean revocationsChecked,
        @Nullable Long revocationsMillis,
        @Nullable Boolean revocationsPartial) {

    /** Verifies the file of a signed proof. */
    public static ProofReport of(byte[] file, ProofPolicy policy, long nowMillis, SignatureCheck signatures)
            throws NotProvedException {
        SignedProof proof = SignedProof.parse(file, signatures);
        return of(proof.claim(), Scope.SWARM, policy, policy.accept(proof, nowMillis, signatures));
    }

    /** Verifies the response of {@code GET /v1/proofs}. Its only signature is that of the entry's owner. */
    public static ProofReport of(ProofDocument document, ProofPolicy policy) throws NotProvedException {
        UnsignedProof proof = UnsignedProof.verify(document);
        NotProvedException.unless(
                !policy.needsStatements(),
                "nobody signed this proof's root; verify it with --root or one --signer, or request it with --signers");
        policy.requireRoot(List.of(proof.root()));
        ProofReport report = of(new KeyClaim("", proof.key(), false, proof.entry()), proof.scope(), policy, List.of());
        NotProvedException.unless(
                policy.identities().isEmpty()
                        || policy.identities().stream()
                                .anyMatch(each -> each.hex().equals(report.writer)),
                "no trusted agent signed this proof's root or its entry");
        return report;
    }

    private static ProofReport of(KeyClaim claim, Scope scope, ProofPolicy policy, List<ProofPolicy.Signer> signers) {
        Entry entry = claim.entry();
        Writer writer = entry == null ? null : OwnerKey.signerOf(entry, new Hasher());
        Hash root = policy.root();
        return new ProofReport(
                true,
                claim.expired() && !signers.isEmpty() ? "expired" : ProofDocument.verdictOf(entry),
                Encodings.base64(claim.key().toArray()),
                Encodings.lower(scope),
                signers.isEmpty() ? null : claim.swarm(),
                root == null ? null : root.hex(),
                writer == null ? null : writer.hex(),
                entry == null ? null : EntryDocument.of(entry, ExpiryIndex.NONE),
                signers,
                !policy.revocations().isEmpty(),
                policy.revocations().stream()
                        .map(RevocationList::syncedMillis)
                        .max(Long::compare)
                        .orElse(null),
                RevocationList.anyPartial(policy.revocations()));
    }
}
