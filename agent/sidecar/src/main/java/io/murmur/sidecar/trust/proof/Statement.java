package io.murmur.sidecar.trust.proof;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.OwnerKey;
import org.jspecify.annotations.Nullable;

/**
 * One agent's signed root, and the path from it to a {@link KeyClaim}.
 *
 * @param passport an encoded {@link Credential}; empty if the signer has none
 * @param millis when it was signed, by the signer's clock
 */
public record Statement(Bytes publicKey, Bytes passport, long millis, Hash root, Bytes path, Bytes signature) {
    /** The year 10000, where the dates of many languages end. */
    private static final long MILLIS_END = 253_402_300_800_000L;

    /** Signs a state's swarm root. The claim must be true of that state. */
    public static Statement sign(KeyClaim claim, State state, OwnerKey signer, Bytes passport, long millis) {
        Hasher hasher = new Hasher();
        Hash root = state.root(Scope.SWARM, hasher);
        Bytes path = Bytes.of(
                state.prove(claim.position(hasher), Scope.SWARM, hasher).encode());
        Hash subject =
                new Statement(signer.publicKey(), passport, millis, root, path, Bytes.NONE).subject(claim, hasher);
        return new Statement(signer.publicKey(), passport, millis, root, path, signer.sign(subject));
    }

    public Writer identity() {
        return OwnerKey.writerOf(publicKey);
    }

    /** Returns the signer's passport if it chains to an authority and was valid when it signed; otherwise null. */
    public @Nullable Credential credential(Authorities authorities, SignatureCheck signatures) {
        Credential credential = Credential.read(passport);
        return credential != null
                        && credential.passport().key().equals(publicKey)
                        && authorities.anySigned(
                                key -> credential.validate(key, millis, signatures, new Hasher()) == null)
                ? credential
                : null;
    }

    void verify(KeyClaim claim, SignatureCheck signatures, Hasher hasher) throws NotProvedException {
        NotProvedException.unless(
                Proof.decode(path.toArray(), 0, path.length()) instanceof Proof.Decoding.Decoded(Proof proof)
                        && proof.inSwarm()
                        && proof.verify(root, claim.position(hasher), hasher).equals(claim.verdict()),
                "a signer's root does not hold what the proof claims");
        NotProvedException.unless(
                signatures.verify(publicKey, subject(claim, hasher), signature), "a signer's signature is invalid");
    }

    private Hash subject(KeyClaim claim, Hasher hasher) {
        return writeSigned(claim.signed()).digest(Domain.SIGNED_ROOT, hasher);
    }

    private RecordWriter writeSigned(RecordWriter to) {
        return to.bytes(publicKey).sized(passport).u64(millis).hash(root);
    }

    void write(RecordWriter to) {
        writeSigned(to).sized(path).bytes(signature);
    }

    static Statement read(RecordReader from) {
        Statement statement = new Statement(
                from.bytes(OwnerKey.PUBLIC_BYTES),
                from.sized(Credential.BYTES_MAX),
                from.u64(),
                from.hash(),
                from.sized(Proof.BYTES_MAX),
                from.bytes(OwnerKey.SEAL_BYTES - OwnerKey.PUBLIC_BYTES));
        from.check(statement.millis >= 0 && statement.millis < MILLIS_END);
        from.check(statement.passport.length() == 0 || Credential.read(statement.passport) != null);
        return statement;
    }
}
