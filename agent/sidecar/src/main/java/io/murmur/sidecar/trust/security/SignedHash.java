package io.murmur.sidecar.trust.security;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A signature and the hash that it claims to cover. It is verified once, by whichever thread asks first. */
public final class SignedHash {
    private final Hash hash;
    private final byte[] seal;
    private final Hash signer;
    private final PublicKeys keys;
    private volatile @Nullable Boolean valid;

    /**
     * @param seal starts with a public key and its signature
     * @param signer the identity hash of that key
     */
    SignedHash(Hash hash, byte[] seal, Hash signer, PublicKeys keys) {
        this.hash = hash;
        this.seal = Arrays.copyOf(seal, OwnerKey.SEAL_BYTES);
        this.signer = signer;
        this.keys = keys;
    }

    Hash hash() {
        return hash;
    }

    Hash signer() {
        return signer;
    }

    /** Returns whether a seal starts with this key and signature. */
    boolean starts(byte[] other) {
        return Arrays.equals(seal, 0, seal.length, other, 0, seal.length);
    }

    /** Returns whether the key has signed the hash. Thread-safe. */
    public boolean isValid() {
        Boolean known = valid;
        if (known == null) {
            byte[] message = hash.toArray();
            known = keys.verify(Bytes.copyOf(seal, 0, OwnerKey.PUBLIC_BYTES), seal, OwnerKey.PUBLIC_BYTES, message);
            valid = known;
        }
        return known;
    }
}
