package io.murmur.sidecar.trust.security;

import io.murmur.protocol.host.Signer;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import java.security.SecureRandom;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * An agent's identity: an Ed25519 key pair (RFC 8032). The agent's id is a prefix of the public key's hash. A seal (an
 * entry's signature) includes the public key, so it proves authorship without any other data.
 *
 * <pre>
 * seal   public key 32 bytes, signature of the content hash 64 bytes
 * </pre>
 */
public final class OwnerKey implements Signer, IdentitySigner {
    /** The length of the secret from which a key pair is derived. */
    public static final int SECRET_BYTES = Ed25519.SECRET_KEY_SIZE;

    public static final int PUBLIC_BYTES = Ed25519.PUBLIC_KEY_SIZE;
    public static final int SEAL_BYTES = Ed25519.PUBLIC_KEY_SIZE + Ed25519.SIGNATURE_SIZE;

    private final byte[] secret;
    private final byte[] publicKey = new byte[PUBLIC_BYTES];
    private final Writer writer;

    private OwnerKey(byte[] secret, Hasher hasher) {
        this.secret = secret.clone();
        Ed25519.generatePublicKey(this.secret, 0, publicKey, 0);
        this.writer = Writer.of(identityOf(publicKey, 0, hasher));
    }

    /**
     * Derives the key pair from a secret.
     *
     * @throws IllegalArgumentException if the secret's length is not {@link #SECRET_BYTES}
     */
    public static OwnerKey of(byte[] secret, Hasher hasher) {
        if (secret.length != SECRET_BYTES) {
            throw new IllegalArgumentException("a secret has " + secret.length + " bytes, expected " + SECRET_BYTES);
        }
        return new OwnerKey(secret, hasher);
    }

    public static OwnerKey generate(SecureRandom random, Hasher hasher) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return new OwnerKey(secret, hasher);
    }

    /** Returns the agent id for a public key. */
    public static long idOf(Bytes publicKey) {
        return identityOf(publicKey.toArray(), 0, new Hasher()).prefix();
    }

    /** Returns the identity under which owned keys list the agent with a public key as a writer. */
    public static Writer writerOf(Bytes publicKey) {
        return Writer.of(identityOf(publicKey.toArray(), 0, new Hasher()));
    }

    /** Returns the identity hash of a public key. The agent id is its prefix. */
    static Hash identityOf(byte[] publicKey, int offset, Hasher hasher) {
        return hasher.hash(Domain.IDENTITY, publicKey, offset, PUBLIC_BYTES);
    }

    /** Returns the signer that an entry's seal names, or null if it has no Ed25519 seal. Does not verify the seal. */
    public static @Nullable Writer signerOf(Entry entry, Hasher hasher) {
        int length = entry.sealLength();
        return length == SEAL_BYTES || SharedSeal.isSharedLength(length)
                ? Writer.of(identityOf(entry.seal(), 0, hasher))
                : null;
    }

    /** Returns whether a seal of a hash was made by the agent with an id. */
    public static boolean isSeal(Hash subject, long signer, Bytes seal, SignatureCheck signatures) {
        if (seal.length() != SEAL_BYTES) {
            return false;
        }
        Bytes key = seal.part(0, PUBLIC_BYTES);
        return idOf(key) == signer && signatures.verify(key, subject, seal.part(PUBLIC_BYTES, Ed25519.SIGNATURE_SIZE));
    }

    public long id() {
        return writer.id();
    }

    /** Returns the identity under which owned keys list this agent as a writer. */
    public Writer writer() {
        return writer;
    }

    /** Returns a copy of the secret. Store it where only the agent can read it. */
    public byte[] secret() {
        return secret.clone();
    }

    @Override
    public byte[] seal(Hash content) {
        byte[] seal = new byte[SEAL_BYTES];
        System.arraycopy(publicKey, 0, seal, 0, PUBLIC_BYTES);
        sign(content, seal, PUBLIC_BYTES);
        return seal;
    }

    @Override
    public Bytes publicKey() {
        return Bytes.copyOf(publicKey, 0, PUBLIC_BYTES);
    }

    @Override
    public Bytes sign(Hash subject) {
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        sign(subject, signature, 0);
        return Bytes.of(signature);
    }

    private void sign(Hash subject, byte[] to, int offset) {
        byte[] message = subject.toArray();
        Ed25519.sign(secret, 0, publicKey, 0, message, 0, message.length, to, offset);
    }
}
