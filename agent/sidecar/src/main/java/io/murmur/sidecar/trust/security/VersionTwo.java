package io.murmur.sidecar.trust.security;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Envelope version 2. Each session has its own key, derived from the swarm key and a random salt. The nonce is the
 * counter.
 *
 * <pre>
 *  5  salt       16 bytes   random
 * 21  counter     4 bytes   counts the session's datagrams
 * 25  encrypted: the stamp (8 bytes) and the datagram; then 16 bytes of authentication tag
 * </pre>
 *
 * <p>There is no associated data. The salt, key id and swarm name determine the key, and the counter is the nonce, so
 * any change to the header is detected.
 *
 * <p>In version 4, a {@link NoncePrefix} takes the place of the salt's first half.
 */
final class VersionTwo {
    static final int HEADER_BYTES = 25;
    static final int STAMP_BYTES = 8;
    static final int OVERHEAD_BYTES = HEADER_BYTES + STAMP_BYTES + Gcm.TAG_BYTES;
    static final int SALT_AT = 5;
    static final int COUNTER_AT = 21;
    /** The number of cached ciphers, a power of two. Reinitialising a cipher is cheaper when its key is unchanged. */
    private static final int CIPHERS = 512;

    private final Use use;
    private final int prefixBytes;
    private final SecureRandom random;
    private final IdentityHashMap<Keyring.Key, SessionKeys> derivations = new IdentityHashMap<>();
    private final Map<Sender, Session> sessions;
    private final Cipher encryptor = Gcm.cipher();
    private final @Nullable Cipher[] decryptors = new Cipher[CIPHERS];
    private final byte[] nonce = new byte[Gcm.NONCE_BYTES];
    private final IdentityHashMap<Keyring.Key, OwnSession> own = new IdentityHashMap<>();

    /** What is encrypted. Each use has its own keys, so that a changed version byte is detected. */
    enum Use {
        DATAGRAMS("murmur envelope 2 ", Gcm.COUNTER_MAX),
        /** Datagrams of version 2 with a session each, whose nonce no snapshot can repeat. */
        SINGLE("murmur envelope 2 ", 0),
        PREFIXED("murmur envelope 4 ", Gcm.COUNTER_MAX),
        /**
         * Each has a session of its own. A holder of the swarm's key that knew a lasting salt could send its highest
         * counter, and so make all further greetings of that agent look like replays.
         */
        HOST_MESSAGES("murmur host message 3 ", 0);

        private final String label;
        private final long counterMax;

        Use(String label, long counterMax) {
            this.label = label;
            this.counterMax = counterMax;
        }
    }

    private record Sender(int key, long saltHigh, long saltLow) {}

    private record Session(SecretKeySpec key, ReplayWindow window) {}

    /** This agent's sending session under one swarm key. */
    private static final class OwnSession {
        private final byte[] salt = new byte[SessionKeys.SALT_BYTES];
        private @Nullable SecretKeySpec key;
        private long counter = Gcm.COUNTER_MAX + 1;
    }

    VersionTwo(Use use, Keyring keyring, int sendersMax, SecureRandom random) {
        this.use = use;
        this.prefixBytes = use == Use.PREFIXED ? Long.BYTES : 0;
        this.sessions = new LruMap<>(sendersMax);
        this.random = random;
        keyring(keyring);
    }

    /** Switches to another keyring, and starts a new session under each of its keys. */
    final void keyring(Keyring keyring) {
        derivations.clear();
        keyring.keys().forEach(key -> derivations.put(key, new SessionKeys(use.label, key.secret(), keyring.swarm())));
        own.clear();
        keyring.keys().forEach(key -> own.put(key, new OwnSession()));
    }

    /** Starts a new session under each key. */
    void renew() {
        own.replaceAll((_, _) -> new OwnSession());
    }

    /** Returns whether a current session of this agent has a salt that ends so, and has yet to send a counter. */
    boolean hasYetToSend(long saltLow, long count) {
        return own.values().stream()
                .anyMatch(session ->
                        (long) Gcm.LONGS.get(session.salt, Long.BYTES) == saltLow && count >= session.counter);
    }

    /** Returns the highest counter received in the session of a datagram that was just refused as a replay. */
    long highest(Keyring.Key key, byte[] bytes, int offset) {
        return Objects.requireNonNull(sessions.get(sender(key, bytes, offset)))
                .window
                .highest();
    }

    static long counter(byte[] bytes, int offset) {
        return (int) Gcm.INTS.get(bytes, offset + COUNTER_AT) & Gcm.COUNTER_MAX;
    }

    private Sender sender(Keyring.Key key, byte[] bytes, int offset) {
        int at = offset + SALT_AT;
        return new Sender(key.id(), prefixBytes > 0 ? 0 : (long) Gcm.LONGS.get(bytes, at), (long)
                Gcm.LONGS.get(bytes, at + Long.BYTES));
    }

    /** Encrypts a stamp and the datagram after it. The caller has written the first five bytes of the header. */
    int seal(Keyring.Key key, long prefix, byte[] bytes, int offset, int length, byte[] into)
            throws GeneralSecurityException {
        OwnSession session = Objects.requireNonNull(own.get(key));
        SecretKeySpec sessionKey = session.key;
        if (session.counter > use.counterMax || sessionKey == null) {
            random.nextBytes(session.salt);
            sessionKey = derive(key, session.salt, 0);
            session.key = sessionKey;
            session.counter = 0;
        }
        System.arraycopy(session.salt, 0, into, SALT_AT, session.salt.length);
        if (prefixBytes > 0) {
            Gcm.LONGS.set(into, SALT_AT, prefix);
        }
        Gcm.INTS.set(into, COUNTER_AT, (int) session.counter++);
        init(encryptor, Cipher.ENCRYPT_MODE, sessionKey, into, 0);
        return HEADER_BYTES + encryptor.doFinal(bytes, offset, length, into, HEADER_BYTES);
    }

    /** Decrypts a datagram of at least {@link #OVERHEAD_BYTES} into {@code plain}, stamp first. */
    OpenResult open(Keyring.Key key, byte[] bytes, int offset, int length, byte[] plain)
            throws GeneralSecurityException {
        Sender sender = sender(key, bytes, offset);
        long count = counter(bytes, offset);
        Session session = sessions.get(sender);
        boolean known = session != null;
        if (session == null) {
            session = new Session(derive(key, bytes, offset + SALT_AT), new ReplayWindow());
        } else if (!session.window.admits(count)) {
            return OpenResult.REPLAYED;
        }
        Cipher decryptor = decryptor((int) sender.saltLow & (CIPHERS - 1));
        try {
            init(decryptor, Cipher.DECRYPT_MODE, session.key, bytes, offset);
            decryptor.doFinal(bytes, offset + HEADER_BYTES, length - HEADER_BYTES, plain, 0);
        } catch (AEADBadTagException e) {
            return OpenResult.FORGED;
        }
        if (!known) {
            sessions.put(sender, session);
        }
        session.window.markSeen(count);
        return OpenResult.OPENED;
    }

    private void init(Cipher cipher, int mode, SecretKeySpec key, byte[] header, int offset)
            throws GeneralSecurityException {
        System.arraycopy(header, offset + SALT_AT, nonce, 0, prefixBytes);
        System.arraycopy(header, offset + COUNTER_AT, nonce, nonce.length - Integer.BYTES, Integer.BYTES);
        cipher.init(mode, key, new GCMParameterSpec(8 * Gcm.TAG_BYTES, nonce));
    }

    private SecretKeySpec derive(Keyring.Key key, byte[] bytes, int saltAt) {
        return Objects.requireNonNull(derivations.get(key))
                .derive(bytes, saltAt + prefixBytes, SessionKeys.SALT_BYTES - prefixBytes);
    }

    private Cipher decryptor(int slot) {
        Cipher cipher = decryptors[slot];
        if (cipher == null) {
            cipher = Gcm.cipher();
            decryptors[slot] = cipher;
        }
        return cipher;
    }
}
