package io.murmur.sidecar.trust.security;

import static io.murmur.sidecar.trust.security.VersionTwo.COUNTER_AT;
import static io.murmur.sidecar.trust.security.VersionTwo.HEADER_BYTES;

import java.security.GeneralSecurityException;
import java.util.IdentityHashMap;
import java.util.Objects;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Envelope version 3: the layout of {@link VersionTwo}, under a {@link PairKey}. The sender and the session take the
 * salt's place.
 *
 * <pre>
 *  5  sender      8 bytes   the agent's id, XOR the nonce's prefix
 * 13  session     8 bytes   identifies the pair key and the direction
 * </pre>
 */
final class VersionThree {
    private static final int SENDER_AT = VersionTwo.SALT_AT;
    private static final int SESSION_AT = SENDER_AT + Long.BYTES;

    private final IdentityHashMap<Keyring.Key, SessionKeys> derivations = new IdentityHashMap<>();
    private final Cipher encryptor = Gcm.cipher();
    private final Cipher decryptor = Gcm.cipher();
    private final byte[] nonce = new byte[Gcm.NONCE_BYTES];

    VersionThree(Keyring keyring) {
        keyring(keyring);
    }

    void keyring(Keyring keyring) {
        derivations.clear();
        keyring.keys()
                .forEach(key ->
                        derivations.put(key, new SessionKeys("murmur envelope 3 ", key.secret(), keyring.swarm())));
    }

    static long session(byte[] bytes, int offset) {
        return (long) Gcm.LONGS.get(bytes, offset + SESSION_AT);
    }

    /** Encrypts a stamp and the datagram after it. The caller has written the first five bytes of the header. */
    int seal(PairKey pair, Keyring.Key key, long prefix, byte[] bytes, int offset, int length, byte[] into)
            throws GeneralSecurityException {
        Gcm.LONGS.set(into, SENDER_AT, pair.outgoing.sender ^ prefix);
        Gcm.LONGS.set(into, SESSION_AT, pair.outgoing.session);
        Gcm.INTS.set(into, COUNTER_AT, pair.nextCounter());
        encryptor.init(
                Cipher.ENCRYPT_MODE, pair.outgoing.key(key, derivation(key)), parameters(pair.outgoing, into, 0));
        return HEADER_BYTES + encryptor.doFinal(bytes, offset, length, into, HEADER_BYTES);
    }

    /** Decrypts a datagram of the pair's incoming session into {@code plain}, stamp first. */
    OpenResult open(PairKey pair, Keyring.Key key, byte[] bytes, int offset, int length, byte[] plain)
            throws GeneralSecurityException {
        long count = VersionTwo.counter(bytes, offset);
        if (!pair.window.admits(count)) {
            return OpenResult.REPLAYED;
        }
        try {
            decryptor.init(
                    Cipher.DECRYPT_MODE,
                    pair.incoming.key(key, derivation(key)),
                    parameters(pair.incoming, bytes, offset));
            decryptor.doFinal(bytes, offset + HEADER_BYTES, length - HEADER_BYTES, plain, 0);
        } catch (AEADBadTagException e) {
            return OpenResult.FORGED;
        }
        pair.window.markSeen(count);
        return OpenResult.OPENED;
    }

    private GCMParameterSpec parameters(PairKey.Direction direction, byte[] header, int offset) {
        Gcm.LONGS.set(nonce, 0, (long) Gcm.LONGS.get(header, offset + SENDER_AT) ^ direction.sender);
        System.arraycopy(header, offset + COUNTER_AT, nonce, nonce.length - Integer.BYTES, Integer.BYTES);
        return new GCMParameterSpec(8 * Gcm.TAG_BYTES, nonce);
    }

    private SessionKeys derivation(Keyring.Key key) {
        return Objects.requireNonNull(derivations.get(key));
    }
}
