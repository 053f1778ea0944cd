package io.murmur.sidecar.trust.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts (seals) and decrypts (opens) datagrams: in versions 1 and 2 under the swarm's key, and in version 3 under a
 * pair key. Host messages have the layout of version 2.
 *
 * <pre>
 *  0  version    1 byte
 *  1  swarm tag  2 bytes   rejects another swarm's datagram without decrypting it
 *  3  key id     2 bytes
 *  5  the rest of the header, and the ciphertext: see {@link VersionOne}, {@link VersionTwo} and
 *     {@link VersionThree}
 * </pre>
 *
 * <p>From version 2 the plaintext starts with a stamp. It holds the sender's wall-clock time, and how long ago the
 * sender, or any agent it heard from, last saw version 1. All agents thus soon learn whether their swarm still needs
 * version 1. Confined to one event loop.
 */
public final class Envelope {
    /** The maximum number of bytes that the envelope adds to a datagram. */
    public static final int OVERHEAD_BYTES = VersionTwo.OVERHEAD_BYTES;

    /** The headroom before a datagram, which {@link #seal} overwrites. */
    public static final int STAMP_BYTES = VersionTwo.STAMP_BYTES;

    /** The {@link #sentMillis} of a datagram without a timestamp. */
    public static final long NO_TIMESTAMP = -1;

    /** The version that proves its sender. */
    public static final int PAIRED = 3;
    /** The version byte of a message between hosts, which the kernel never sees. */
    public static final int HOST_MESSAGE = 0x43;

    private static final int SWARM_AT = 1;
    private static final int KEY_AT = 3;
    private static final int MILLIS_BITS = 48;
    private static final long MILLIS_MAX = (1L << MILLIS_BITS) - 1;
    /** After this long without version 1 traffic, the swarm is assumed not to need it. */
    private static final long VERSION_ONE_TTL_SECONDS = 3_600;

    private static final long NEVER_SECONDS = 0xFFFF;

    private final int versionMin;
    private List<Keyring.Key> keys;
    private final int swarmTag;
    private final VersionOne one;
    private final VersionTwo two;
    private final VersionThree three;
    private final VersionTwo hostMessages;
    private final int sealedBytesMax;
    private final byte[] plain;
    private final LongSupplier wallMillis;
    private int version;
    private int keyIndex;
    private long session;
    private int length;
    private long sentMillis;
    private long versionOneSeenMillis = Long.MIN_VALUE;

    /**
     * The limits of an envelope.
     *
     * @param versionMin the oldest version to accept, 1 or 2
     * @param sealedBytesMax the longest datagram to accept, including its envelope
     * @param sendersMax the maximum number of senders with a replay window; the least recently heard is evicted first
     */
    public record Settings(int versionMin, int sealedBytesMax, int sendersMax) {}

    /**
     * Starts a new session.
     *
     * @param wallMillis the wall clock, in milliseconds since the Unix epoch
     */
    public Envelope(Keyring keyring, Settings settings, SecureRandom random, LongSupplier wallMillis) {
        this.versionMin = settings.versionMin;
        this.keys = keyring.keys();
        this.swarmTag = keyring.swarmTag();
        this.one = new VersionOne(keyring.swarm().getBytes(StandardCharsets.UTF_8), settings.sendersMax, random);
        this.two = new VersionTwo(VersionTwo.Use.DATAGRAMS, keyring, settings.sendersMax, random);
        this.three = new VersionThree(keyring);
        this.hostMessages = new VersionTwo(VersionTwo.Use.HOST_MESSAGES, keyring, settings.sendersMax, random);
        this.sealedBytesMax = settings.sealedBytesMax;
        this.plain = new byte[settings.sealedBytesMax];
        this.wallMillis = wallMillis;
    }

    /** Switches to another keyring of the same swarm. Replay windows are retained. */
    public void keyring(Keyring keyring) {
        keys = keyring.keys();
        two.keyring(keyring);
        three.keyring(keyring);
        hostMessages.keyring(keyring);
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
            if (version == 1) {
                return one.seal(key, bytes, offset, length, into);
            }
            VersionTwo cipher = version == HOST_MESSAGE ? hostMessages : two;
            return cipher.seal(key, bytes, writeStamp(bytes, offset), length + STAMP_BYTES, into);
        } catch (GeneralSecurityException e) {
            throw encryptionFailed(e);
        }
    }

    /** Encrypts a datagram likewise, in version 3. */
    public int seal(PairKey pair, int keyIndex, byte[] bytes, int offset, int length, byte[] into) {
        Keyring.Key key = writeHeader(PAIRED, keyIndex, into);
        try {
            return three.seal(pair, key, bytes, writeStamp(bytes, offset), length + STAMP_BYTES, into);
        } catch (GeneralSecurityException e) {
            throw encryptionFailed(e);
        }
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
        Gcm.LONGS.set(bytes, offset - STAMP_BYTES, stamp(wallMillis.getAsLong()));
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
        int wireVersion = sealedLength < VersionOne.OVERHEAD_BYTES ? 0 : bytes[offset];
        int overhead = wireVersion == 1 ? VersionOne.OVERHEAD_BYTES : VersionTwo.OVERHEAD_BYTES;
        boolean known = (wireVersion >= 1 && wireVersion <= PAIRED) || wireVersion == HOST_MESSAGE;
        if (!known || sealedLength < overhead || sealedLength > sealedBytesMax) {
            return OpenResult.MALFORMED;
        }
        if (((short) Gcm.SHORTS.get(bytes, offset + SWARM_AT) & 0xFFFF) != swarmTag) {
            return OpenResult.OTHER_SWARM;
        }
        if (wireVersion < versionMin) {
            return OpenResult.OTHER_VERSION;
        }
        int index = indexOf((short) Gcm.SHORTS.get(bytes, offset + KEY_AT) & 0xFFFF);
        if (index < 0) {
            return OpenResult.OTHER_KEY;
        }
        keyIndex = index;
        OpenResult result = decrypt(wireVersion, bytes, offset, sealedLength, pairs);
        if (result == OpenResult.OPENED) {
            version = wireVersion;
            length = sealedLength - overhead;
            readStamp(wallMillis.getAsLong());
        }
        return result;
    }

    private OpenResult decrypt(
            int wireVersion, byte[] bytes, int offset, int sealedLength, LongFunction<@Nullable PairKey> pairs) {
        Keyring.Key key = keys.get(keyIndex);
        try {
            return switch (wireVersion) {
                case 1 -> one.open(key, bytes, offset, sealedLength, plain, STAMP_BYTES);
                case 2 -> two.open(key, bytes, offset, sealedLength, plain);
                case HOST_MESSAGE -> hostMessages.open(key, bytes, offset, sealedLength, plain);
                default -> {
                    session = VersionThree.session(bytes, offset);
                    PairKey pair = pairs.apply(session);
                    yield pair == null
                            ? OpenResult.UNPAIRED
                            : three.open(pair, key, bytes, offset, sealedLength, plain);
                }
            };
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

    /** Returns the session that the last opened or unpaired datagram of version 3 names. */
    public long session() {
        return session;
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

    /**
     * Returns when the last opened datagram was sent, by its sender's wall clock, or {@link #NO_TIMESTAMP} for version 1.
     */
    public long sentMillis() {
        return sentMillis;
    }

    /** Returns whether any agent in the swarm has used version 1 within the last hour. */
    public boolean isVersionOneInUse() {
        return versionOneAgeSeconds(wallMillis.getAsLong()) != NEVER_SECONDS;
    }

    /** Records that a peer needs version 1. */
    public void onVersionOneInUse() {
        versionOneSeenMillis = wallMillis.getAsLong();
    }

    private void readStamp(long nowMillis) {
        if (version == 1) {
            sentMillis = NO_TIMESTAMP;
            return;
        }
        long stamp = (long) Gcm.LONGS.get(plain, 0);
        sentMillis = stamp & MILLIS_MAX;
        long seconds = stamp >>> MILLIS_BITS;
        if (seconds < VERSION_ONE_TTL_SECONDS) {
            versionOneSeenMillis = Math.max(versionOneSeenMillis, nowMillis - 1_000 * seconds);
        }
    }

    private long stamp(long nowMillis) {
        return versionOneAgeSeconds(nowMillis) << MILLIS_BITS | (nowMillis & MILLIS_MAX);
    }

    private long versionOneAgeSeconds(long nowMillis) {
        if (versionOneSeenMillis == Long.MIN_VALUE) {
            return NEVER_SECONDS;
        }
        // rounded up, so that the value ages even while agents relay it
        long seconds = Math.ceilDiv(Math.max(0, nowMillis - versionOneSeenMillis), 1_000L);
        return seconds < VERSION_ONE_TTL_SECONDS ? seconds : NEVER_SECONDS;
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
