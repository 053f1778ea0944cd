package io.murmur.sidecar.trust.security;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * A swarm key encrypted under another one, so that only agents with the wrapping key can read it.
 *
 * <pre>
 *  0  key id    2 bytes    of the wrapping key
 *  2  salt     16 bytes    random; derives a single-use key
 * 18  the encrypted key (32 bytes), then 16 bytes of authentication tag
 * </pre>
 */
public final class WrappedKey {
    /** The length of a wrapped key. */
    public static final int BYTES = 2 + SessionKeys.SALT_BYTES + Keyring.KEY_BYTES + Gcm.TAG_BYTES;

    private static final String USE = "murmur wrapped key 1 ";
    private static final int SALT_AT = 2;
    private static final int SEALED_AT = SALT_AT + SessionKeys.SALT_BYTES;

    private WrappedKey() {}

    /** Wraps a key, given in Base64, under a keyring's primary key. */
    public static byte[] wrap(Keyring ring, String key, SecureRandom random) {
        Keyring.Key primary = ring.keys().getFirst();
        byte[] salt = new byte[SessionKeys.SALT_BYTES];
        random.nextBytes(salt);
        byte[] wrapped = new byte[BYTES];
        Gcm.SHORTS.set(wrapped, 0, (short) primary.id());
        System.arraycopy(salt, 0, wrapped, SALT_AT, salt.length);
        byte[] secret = Base64.getDecoder().decode(key);
        try {
            cipher(Cipher.ENCRYPT_MODE, ring, primary, wrapped).doFinal(secret, 0, secret.length, wrapped, SEALED_AT);
            return wrapped;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("encryption cannot fail with a fresh key and a large enough buffer", e);
        }
    }

    private static int wrappingKeyId(byte[] wrapped) {
        return (short) Gcm.SHORTS.get(wrapped, 0) & 0xFFFF;
    }

    /** Unwraps a key. Returns it in Base64, or null if no key in the keyring decrypts it. */
    public static @Nullable String unwrap(Keyring ring, byte[] wrapped) {
        for (Keyring.Key key : ring.keys()) {
            if (wrapped.length == BYTES && key.id() == wrappingKeyId(wrapped)) {
                return unwrap(ring, key, wrapped);
            }
        }
        return null;
    }

    private static @Nullable String unwrap(Keyring ring, Keyring.Key wrappingKey, byte[] wrapped) {
        try {
            byte[] sealed = Arrays.copyOfRange(wrapped, SEALED_AT, BYTES);
            return Base64.getEncoder()
                    .encodeToString(cipher(Cipher.DECRYPT_MODE, ring, wrappingKey, wrapped)
                            .doFinal(sealed));
        } catch (AEADBadTagException e) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("decryption of a length-checked key can fail only on its tag", e);
        }
    }

    private static Cipher cipher(int mode, Keyring ring, Keyring.Key wrappingKey, byte[] wrapped)
            throws GeneralSecurityException {
        SecretKeySpec singleUse = new SessionKeys(USE, wrappingKey.secret(), ring.swarm()).derive(wrapped, SALT_AT);
        Cipher cipher = Gcm.cipher();
        // each salt derives a different key, so a constant nonce is safe
        cipher.init(mode, singleUse, new GCMParameterSpec(8 * Gcm.TAG_BYTES, new byte[Gcm.NONCE_BYTES]));
        return cipher;
    }
}
