package io.murmur.sidecar.trust.security;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts (seals) and decrypts (opens) datagrams: in versions 2 and 4 under the swarm's key, and in version 3 under a
 * pair key. Host messages have the layout of version 2.
 *
 * <pre>
 *  0  version    1 byte
 *  1  swarm tag  2 bytes   rejects another swarm's datagram without decrypting it
 *  3  key id     2 bytes
 *  5  the rest of the header, and the ciphertext: see {@link VersionTwo} and {@link VersionThree}
 * </pre>
 *
 * <p>The plaintext starts with a stamp, which holds the sender's capabilities and wall-clock time. Confined to one event loop.
 */
public final class Envelope {
    /** The maximum number of bytes that the envelope adds to a datagram. */
    public static final int OVERHEAD_BYTES = VersionTwo.OVERHEAD_BYTES;

    /** The headroom before a datagram, which {@link #seal} overwrites. */
    public static final int STAMP_BYTES = VersionTwo.STAMP_BYTES;

    /** The version that proves its sender. */
    public static final int PAIRED = 3;
    /** Version 2 with a {@link NoncePrefix}, for a peer of the current release. */
    public static final int PREFIXED = 4;
    /** Selects version 2, which is its low byte, with a session for this datagram alone. */
    public static final int SINGLE = 0x102;
    /** The version byte of a message between hosts, which the kernel never sees. */
    public static final int HOST_MESSAGE = 0x43;

    private static final int SWARM_AT = 1;
    private static final int KEY_AT = 3;
    private static final int MILLIS_BITS = 48;
    private static final long MILLIS_MAX = (1L << MILLIS_BITS) - 1;
    /** The capability that agents of 0.8 lack. */
    private static final long CURRENT = 8L << MILLIS_BITS;
    /** Inverted bits. Without the first three, agents of 0.8 send no path messages, runs or copy requests. */
    private static final long CAPABILITIES = ~15L << MILLIS_BITS;

    private List<Keyring.Key> keys;
    private final int swarmTag;
    private final VersionTwo two;
    private final VersionThree three;
    private final VersionTwo four;
    private final VersionTwo single;
    private final VersionTwo hostMessages;
    private final NoncePrefix prefixes;
    private final int sealedBytesMax;
    private final byte[] plain;
    private final LongSupplier wallMillis;
    private int version;
    private int keyIndex;
    private long session;
    private long highest;
    private int length;
    private long sentMillis;

    /**
     * The limits of an envelope.
     *
     * @param sealedBytesMax the longest datagram to accept, including its envelope
     * @param sendersMax the maximum number of senders with a replay window; the least recently heard is evicted first
     */
    public record Settings(int sealedBytesMax, int sendersMax) {}

    /**
     * Starts a new session.
     *
     * @param wallMillis the wall clock, in milliseconds since the Unix epoch
     */
    public Envelope(Keyring keyring, Settings settings, SecureRandom random, LongSupplier wallMillis) {
        this.keys = keyring.keys();
        this.swarmTag = keyring.swarmTag();
        this.two = new VersionTwo(VersionTwo.Use.DATAGRAMS, keyring, settings.sendersMax, random);
        this.three = new VersionThree(keyring);
        this.four = new VersionTwo(VersionTwo.Use.PREFIXED, keyring, settings.sendersMax, random);
        this.single = new VersionTwo(VersionTwo.Use.SINGLE, keyring, 1, random);
        this.prefixes = new NoncePrefix(random);
        this.hostMessages = new VersionTwo(VersionTwo.Use.HOST_MESSAGES, keyring, settings.sendersMax, random);
        this.sealedBytesMax = settings.sealedBytesMax;
        this.plain = new byte[settings.sealedBytesMax];
        this.wallMillis = wallMillis;
    }

    /** Switches to another keyring of the same swarm. Replay windows are retained. */
    public void keyring(Keyring keyring) {
        keys = keyring.keys();
        three.keyring(keyring);
        List.of(two, four, single, hostMessages).forEach(cipher -> cipher.keyring(keyring));
    }

    /** Starts new sessions under the swarm's key. */
    public void renew() {
        two.renew();
        four.renew();
    }

    /** Returns whether this agent sends in a {@link #session} of version 2 or 4, and has not reached a counter. */
    public boolean hasYetToSend(long ownSession, long counter) {
        return two.hasYetToSend(ownSession, counter) || four.hasYetToSend(ownSession, counter);
    }

    /**
     * Encrypts a datagram under the primary key, overwriting the {@link #STAMP_BYTES} before it. Returns the number of
     * bytes written to {@code into}.
     */
    public int seal(int version, byte[] bytes, int offset, int length, byte[] into) {
        return seal(version, 0, bytes, offset, length, into);
    }

    /** Encrypts a datagram or a host message likewise, under the key at an index of the keyring. */
    public int seal(int version, int keyIndex, byte[] bytes, int offset, int length, byte[] into) {
        Keyring.Key key = writeHeader(version, keyIndex, into);
        try {
            int at = writeStamp(bytes, offset);
            long prefix = version == PREFIXED ? prefixes.of(bytes, at, length + STAMP_BYTES, System.nanoTime()) : 0;
            return cipher(version).seal(key, prefix, bytes, at, length + STAMP_BYTES, into);
        } catch (GeneralSecurityException e) {
            throw encryptionFailed(e);
        }
    }

    /** Encrypts a datagram likewise, in version 3. Only a peer of the current release opens a prefixed one. */
    public int seal(PairKey pair, boolean prefixed, int keyIndex, byte[] bytes, int offset, int length, byte[] into) {
        Keyring.Key key = writeHeader(PAIRED, keyIndex, into);
        try {
            int at = writeStamp(bytes, offset);
            long prefix = prefixed ? prefixes.of(bytes, at, length + STAMP_BYTES, System.nanoTime()) : 0;
            return three.seal(pair, key, prefix, bytes, at, length + STAMP_BYTES, into);
        } catch (GeneralSecurityException e) {
            throw encryptionFailed(e);
        }
    }

    private VersionTwo cipher(int wireVersion) {
        return switch (wireVersion) {
            case HOST_MESSAGE -> hostMessages;
            case PREFIXED -> four;
            case SINGLE -> single;
            default -> two;
        };
    }

    private Keyring.Key writeHeader(int wireVersion, int index, byte[] into) {
        Keyring.Key key = keys.get(index);
        into[0] = (byte) wireVersion;
        Gcm.SHORTS.set(into, SWARM_AT, (short) swarmTag);
        Gcm.SHORTS.set(into, KEY_AT, (short) key.id());
        return key;
    }

    /** Writes the stamp before a datagram, and returns its offset. */
    private int writeStamp(byte[] bytes, int offset) {
        Gcm.LONGS.set(bytes, offset - STAMP_BYTES, CAPABILITIES | (wallMillis.getAsLong() & MILLIS_MAX));
        return offset - STAMP_BYTES;
    }

    private static IllegalStateException encryptionFailed(GeneralSecurityException cause) {
        return new IllegalStateException("encryption cannot fail with a fresh nonce and a large enough buffer", cause);
    }

    /** Decrypts a datagram without any pair key. */
    public OpenResult open(byte[] bytes, int offset, int sealedLength) {
        return open(bytes, offset, sealedLength, _ -> null);
    }

    /**
     * Decrypts a datagram. If it is authentic and not a replay, {@link #plain()} contains it afterwards.
     *
     * @param pairs finds the pair key of an incoming session
     */
    public OpenResult open(byte[] bytes, int offset, int sealedLength, LongFunction<@Nullable PairKey> pairs) {
        if (sealedLength < OVERHEAD_BYTES || sealedLength > sealedBytesMax) {
            return OpenResult.MALFORMED;
        }
        int wireVersion = bytes[offset];
        boolean known = (wireVersion >= 2 && wireVersion <= PREFIXED) || wireVersion == HOST_MESSAGE;
        if (!namesSwarm(bytes, offset)) {
            return known ? OpenResult.OTHER_SWARM : OpenResult.MALFORMED;
        }
        if (!known) {
            return OpenResult.OTHER_VERSION;
        }
        int index = indexOf((short) Gcm.SHORTS.get(bytes, offset + KEY_AT) & 0xFFFF);
        if (index < 0) {
            return OpenResult.OTHER_KEY;
        }
        keyIndex = index;
        session = VersionThree.session(bytes, offset);
        OpenResult result = decrypt(wireVersion, bytes, offset, sealedLength, pairs);
        if (result == OpenResult.OPENED) {
            version = wireVersion;
            length = sealedLength - OVERHEAD_BYTES;
            sentMillis = (long) Gcm.LONGS.get(plain, 0) & MILLIS_MAX;
        } else if (result == OpenResult.REPLAYED) {
            long seen = switch (wireVersion) {
                case 2, PREFIXED -> cipher(wireVersion).highest(keys.get(index), bytes, offset);
                case PAIRED ->
                    Objects.requireNonNull(pairs.apply(session)).window.highest();
                default -> -1;
            };
            highest = seen > VersionTwo.counter(bytes, offset) ? seen : -1;
        }
        return result;
    }

    private OpenResult decrypt(
            int wireVersion, byte[] bytes, int offset, int sealedLength, LongFunction<@Nullable PairKey> pairs) {
        Keyring.Key key = keys.get(keyIndex);
        try {
            if (wireVersion != PAIRED) {
                return cipher(wireVersion).open(key, bytes, offset, sealedLength, plain);
            }
            PairKey pair = pairs.apply(session);
            return pair == null ? OpenResult.UNPAIRED : three.open(pair, key, bytes, offset, sealedLength, plain);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("decryption of a length-checked datagram can fail only on its tag", e);
        }
    }

    /** Returns the buffer with the last opened datagram: {@link #length} bytes at offset {@link #STAMP_BYTES}. */
    public byte[] plain() {
        return plain;
    }

    /** Returns the length of the last opened datagram. */
    public int length() {
        return length;
    }

    /** Returns the key id of the last opened datagram. */
    public int keyId() {
        return keys.get(keyIndex).id();
    }

    /** Returns the keyring's index of the key that the last opened or unpaired datagram names. */
    public int keyIndex() {
        return keyIndex;
    }

    /** Returns the session that the last datagram names. In version 2, that is the second half of its salt. */
    public long session() {
        return session;
    }

    /** Returns the session that a sealed datagram names. */
    public static long session(byte[] bytes, int offset) {
        return VersionThree.session(bytes, offset);
    }

    /** Returns the highest counter received in the session of the last replay, or -1 if none is above its own. */
    public long highest() {
        return highest;
    }

    public int keyCount() {
        return keys.size();
    }

    /** Returns the id of the primary key, which encrypts. */
    public int primaryKeyId() {
        return keys.getFirst().id();
    }

    /** Returns the envelope version of the last opened datagram. */
    public int version() {
        return version;
    }

    /** Returns when the last opened datagram was sent, by its sender's wall clock. */
    public long sentMillis() {
        return sentMillis;
    }

    /** Returns whether the last opened datagram's sender opens prefixed nonces, and accepts the authority's tombstones. */
    public boolean isFromCurrentRelease() {
        return ((long) Gcm.LONGS.get(plain, 0) & CURRENT) == 0;
    }

    /** Returns whether a sealed datagram has this swarm's tag, which proves nothing. */
    public boolean namesSwarm(byte[] bytes, int offset) {
        return ((short) Gcm.SHORTS.get(bytes, offset + SWARM_AT) & 0xFFFF) == swarmTag;
    }

    private int indexOf(int id) {
        for (int i = 0; i < keys.size(); i++) {
            if (keys.get(i).id() == id) {
                return i;
            }
        }
        return -1;
    }
}
