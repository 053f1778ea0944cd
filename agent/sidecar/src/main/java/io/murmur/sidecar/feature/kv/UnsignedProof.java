package io.murmur.sidecar.feature.kv;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.security.ProofCheck;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ProofDocument} that is sound under its own root. The caller must compare that root and the key with what it
 * expects.
 *
 * @param entry null if the key is absent
 * @param message says what was verified
 */
public record UnsignedProof(
        Scope scope, Bytes key, Hash root, @Nullable Entry entry, String message) {
    /** Verifies the path and the entry, and that every other field but {@code ended} follows from them. */
    public static UnsignedProof verify(ProofDocument document) throws NotProvedException {
        NotProvedException.unless(
                Stream.<@Nullable String>of(document.keyBase64(), document.root(), document.proof())
                        .allMatch(Objects::nonNull),
                "a field of the proof is missing");
        try {
            return compare(document, Base64.getDecoder().decode(document.keyBase64()), Hash.parse(document.root()));
        } catch (IllegalArgumentException e) {
            throw new NotProvedException("the key or the root is malformed");
        }
    }

    /** Returns whether a proof inside another document shows an entry under a swarm root, and all its fields are true. */
    public static boolean isPresentUnder(ProofDocument document, Hash swarmRoot) {
        try {
            return verify(document).root.equals(swarmRoot)
                    && document.under().equals("swarm")
                    && document.equals(document.with("present", null));
        } catch (NotProvedException e) {
            return false;
        }
    }

    private static UnsignedProof compare(ProofDocument document, byte[] key, Hash root) throws NotProvedException {
        Scope scope = "group".equals(document.scope()) ? Scope.GROUP : Scope.SWARM;
        ProofCheck.Finding finding = ProofCheck.check(scope, key, document.proof(), document.entry(), root);
        NotProvedException.unless(finding.holds(), finding.message().replace("NOT PROVED: ", ""));
        byte[] path = Base64.getDecoder().decode(document.proof());
        Entry entry = ProofCheck.entry(
                Base64.getDecoder().decode(Objects.requireNonNullElse(document.entry(), "")), new Hasher());
        ProofDocument proved = ProofDocument.of(
                key, scope, root, ((Proof.Decoding.Decoded) Proof.decode(path, 0, path.length)).proof(), entry);
        // early releases call a tombstone present
        String verdict = entry != null && "present".equals(document.verdict()) ? proved.verdict() : document.verdict();
        NotProvedException.unless(
                proved.equals(document.with(verdict, null)),
                "the readable fields differ from the bytes that the proof covers");
        return new UnsignedProof(scope, Bytes.of(key), root, entry, finding.message());
    }
}
