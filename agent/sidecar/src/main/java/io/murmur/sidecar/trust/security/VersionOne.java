package io.murmur.sidecar.trust.security;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Map;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Envelope version 1, for agents of release 0.1. It encrypts with the swarm key itself, and the nonce is the session
 * followed by the counter.
 *
 * <pre>
 *  5  session    8 bytes   random
 * 13  counter    4 bytes   counts the session's datagrams
 * 17  the encrypted datagram, then 16 bytes of authentication tag
 * </pre>
 *
 * <p>The header and the swarm's name are associated data. The counter starts at a random value, so two short sessions
 * that drew the same 64 bits rarely share a nonce.
 */
final class VersionOne {
    static final int HEADER_BYTES = 17;
    static final int OVERHEAD_BYTES = HEADER_BYTES + Gcm.TAG_BYTES;
    private static final int SESSION_AT = 5;
    private static final int COUNTER_AT = 13;

    private final SecureRandom random;
    private final byte[] swarm;
    private final Cipher encryptor = Gcm.cipher();
    private final Cipher decryptor = Gcm.cipher();
    private final byte[] nonce = new byte[Gcm.NONCE_BYTES];
    private final Map<Long, ReplayWindow> windows;
    private long session;
    private long counter = Gcm.COUNTER_MAX + 1;

    VersionOne(byte[] swarm, int sendersMax, SecureRandom random) {
        this.swarm = swarm;
        this.windows = new LruMap<>(sendersMax);
        this.random = random;
    }

    /** Encrypts a datagram. The caller has written the first five bytes of the header. */
    int seal(Keyring.Key key, byte[] bytes, int offset, int length, byte[] into) throws GeneralSecurityException {
        if (counter > Gcm.COUNTER_MAX) {
            session = random.nextLong();
            counter = random.nextInt() & Gcm.COUNTER_MAX;
        }
        Gcm.LONGS.set(into, SESSION_AT, session);
        Gcm.INTS.set(into, COUNTER_AT, (int) counter++);
        init(encryptor, Cipher.ENCRYPT_MODE, key, into, 0);
        return HEADER_BYTES + encryptor.doFinal(bytes, offset, length, into, HEADER_BYTES);
    }

    /** Decrypts a datagram of at least {@link #OVERHEAD_BYTES} into {@code plain} at offset {@code plainAt}. */
    OpenResult open(Keyring.Key key, byte[] bytes, int offset, int length, byte[] plain, int plainAt)
            throws GeneralSecurityException {
        long sender = (long) Gcm.LONGS.get(bytes, offset + SESSION_AT);
        long count = (int) Gcm.INTS.get(bytes, offset + COUNTER_AT) & Gcm.COUNTER_MAX;
        ReplayWindow window = windows.get(sender);
        if (window != null && !window.admits(count)) {
            return OpenResult.REPLAYED;
        }
        try {
            init(decryptor, Cipher.DECRYPT_MODE, key, bytes, offset);
            decryptor.doFinal(bytes, offset + HEADER_BYTES, length - HEADER_BYTES, plain, plainAt);
        } catch (AEADBadTagException e) {
            return OpenResult.FORGED;
        }
        if (window == null) {
            window = new ReplayWindow();
            windows.put(sender, window);
        }
        window.markSeen(count);
        return OpenResult.OPENED;
    }

    private void init(Cipher cipher, int mode, Keyring.Key key, byte[] header, int offset)
            throws GeneralSecurityException {
        System.arraycopy(header, offset + SESSION_AT, nonce, 0, nonce.length);
        cipher.init(mode, key.secret(), new GCMParameterSpec(8 * Gcm.TAG_BYTES, nonce));
        cipher.updateAAD(header, offset, HEADER_BYTES);
        cipher.updateAAD(swarm);
    }
}
