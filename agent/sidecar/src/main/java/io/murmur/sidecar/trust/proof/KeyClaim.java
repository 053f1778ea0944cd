package io.murmur.sidecar.trust.proof;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.ProofCheck;
import io.murmur.sidecar.trust.security.SealVerifier;
import org.jspecify.annotations.Nullable;

/**
 * What the signers of a proof agree on: the entry under a key of scope {@code swarm}.
 *
 * @param expired whether the entry is hidden from readers, which no root shows
 * @param entry null if there is none
 */
public record KeyClaim(
        String swarm, Bytes key, boolean expired, @Nullable Entry entry) {
    static final int FORMAT = 1;
    private static final int SWARM_BYTES_MAX = 255;

    /** Returns whether a signature of one claim is valid for the other. Their seals may differ. */
    public boolean agreesWith(KeyClaim other) {
        return verdict().equals(other.verdict())
                && signed().toBytes().equals(other.signed().toBytes());
    }

    /** Returns what a path must show. */
    Proof.Verdict verdict() {
        return entry == null ? new Proof.Verdict.Absent() : new Proof.Verdict.Present(entry.contentHash());
    }

    Hash position(Hasher hasher) {
        return Scope.SWARM.position(key.toArray(), hasher);
    }

    /** A root does not commit to seals. Without the writer's key here, anybody could remove one. */
    RecordWriter signed() {
        byte[] seal = entry == null ? new byte[0] : entry.seal();
        return header().sized(Bytes.copyOf(seal, 0, Math.min(seal.length, OwnerKey.PUBLIC_BYTES)));
    }

    RecordWriter encoded() {
        return header().sized(entry == null ? Bytes.NONE : Bytes.of(entry.encode()));
    }

    private RecordWriter header() {
        return new RecordWriter().u8(FORMAT).text(swarm).sized(key).u8(expired ? 1 : 0);
    }

    /** Reads the fields after the format. */
    static KeyClaim read(RecordReader from, Hasher hasher) {
        String swarm = from.text(SWARM_BYTES_MAX);
        Bytes key = from.sized(Limits.DEFAULT.keyBytesMax());
        int expired = from.u8();
        byte[] bytes = from.sized(Entry.BYTES_MAX).toArray();
        Entry entry = ProofCheck.entry(bytes, hasher);
        from.check(key.length() > 0 && (entry != null || bytes.length == 0));
        from.check(expired == 0 || (expired == 1 && entry != null && !entry.isTombstone()));
        return new KeyClaim(swarm, key, expired == 1, entry);
    }

    void verifyEntry(Hasher hasher) throws NotProvedException {
        if (entry != null) {
            NotProvedException.unless(
                    entry.scope() == Scope.SWARM && key.equals(Bytes.of(entry.keyBytes())),
                    "the entry has another key");
            // As for an absent key, the signers vouch that it was the authority that deleted an owned one.
            SealVerifier seals = new SealVerifier(hasher, 1, _ -> true);
            NotProvedException.unless(
                    entry.sealLength() == 0 ? entry.isAuthorised() : seals.genuine(entry),
                    "the entry is not the one that its owner signed");
        }
    }
}
