package io.murmur.sidecar.trust.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives session keys from one swarm key by HKDF-SHA-256 (RFC 5869). The extract step runs once, with the swarm's
 * name. The expand step runs for each session's salt and costs one HMAC, so a forged datagram of an unknown session
 * costs only that and one failed decryption.
 */
final class SessionKeys {
    static final int SALT_BYTES = 16;

    private final Mac expansion;

    /** @param use a domain separator: keys for one use reveal nothing about those for another */
    SessionKeys(String use, SecretKeySpec swarmKey, String swarm) {
        byte[] purpose = (use + swarm).getBytes(StandardCharsets.UTF_8);
        try {
            byte[] extracted = KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addIKM(swarmKey)
                            .addSalt(purpose)
                            .extractOnly());
            expansion = Mac.getInstance("HmacSHA256");
            expansion.init(new SecretKeySpec(extracted, "HmacSHA256"));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HKDF and HMAC with SHA-256", e);
        }
    }

    /** Returns the key of the session whose salt is at offset {@code saltAt}. */
    SecretKeySpec derive(byte[] bytes, int saltAt) {
        return derive(bytes, saltAt, SALT_BYTES);
    }

    /** Returns the key for HKDF's info. */
    SecretKeySpec derive(byte[] info, int offset, int length) {
        expansion.update(info, offset, length);
        // HKDF's block counter; one block is as long as a key
        expansion.update((byte) 1);
        return new SecretKeySpec(expansion.doFinal(), "AES");
    }
}
