package io.murmur.sidecar.trust.security;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Verifies a Merkle proof and its entry against a root, offline and without trusting any agent. */
public final class ProofCheck {
    private ProofCheck() {}

    /**
     * The verdict, with a human-readable explanation.
     *
     * @param holds whether the proof supports the claim
     */
    public record Finding(boolean holds, String message) {}

    /**
     * Verifies the claim that a key is present, deleted or absent.
     *
     * @param proof in Base64
     * @param entry in Base64, or null if the key is claimed to be absent
     * @param root the root of an agent's state or of the swarm, whichever the proof is for
     */
    public static Finding check(Scope scope, byte[] key, String proof, @Nullable String entry, Hash root) {
        Hasher hasher = new Hasher();
        Hash keyHash = scope.position(key, hasher);
        byte[] proofBytes;
        byte[] entryBytes;
        try {
            proofBytes = Base64.getDecoder().decode(proof);
            entryBytes = entry == null ? new byte[0] : Base64.getDecoder().decode(entry);
        } catch (IllegalArgumentException e) {
            return new Finding(false, "NOT PROVED: the proof is not Base64");
        }
        if (!(Proof.decode(proofBytes, 0, proofBytes.length) instanceof Proof.Decoding.Decoded(Proof decoded))) {
            return new Finding(false, "NOT PROVED: the proof is malformed");
        }
        return switch (decoded.verify(root, keyHash, hasher)) {
            case Proof.Verdict.Invalid invalid -> new Finding(false, "NOT PROVED: the proof does not lead to the root");
            case Proof.Verdict.Absent absent ->
                entry == null
                        ? new Finding(true, "verified: the key is absent under this root")
                        : new Finding(false, "NOT PROVED: the proof shows that the key is absent");
            case Proof.Verdict.Present(Hash content) -> present(scope, key, content, entryBytes, hasher);
        };
    }

    /** Decodes an entry. Returns null unless the bytes are exactly one. */
    public static @Nullable Entry entry(byte[] bytes, Hasher hasher) {
        return Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT)
                                instanceof Entry.Decoding.Decoded(Entry entry)
                        && entry.encodedLength() == bytes.length
                ? entry
                : null;
    }

    private static Finding present(Scope scope, byte[] key, Hash content, byte[] bytes, Hasher hasher) {
        Entry entry = entry(bytes, hasher);
        if (entry == null
                || !entry.contentHash().equals(content)
                || entry.scope() != scope
                || !Arrays.equals(entry.keyBytes(), key)) {
            return new Finding(false, "NOT PROVED: the entry is not the one that the proof shows");
        }
        String verified = entry.isTombstone()
                ? "verified: the key is deleted, and its tombstone is under this root"
                : "verified: the entry is under this root";
        if (entry.sealLength() == 0) {
            return new Finding(true, verified + ", without its owner's signature");
        }
        boolean genuine = new SealVerifier(hasher, 1).genuine(entry);
        return genuine
                ? new Finding(true, verified + ", signed by its owner")
                : new Finding(false, "NOT PROVED: the owner's signature is wrong");
    }
}
