package io.murmur.sidecar.trust.security;

import java.security.SecureRandom;
import java.util.zip.CRC32C;
import org.bouncycastle.crypto.macs.SipHash;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * Computes the eight bytes that precede the counter in a nonce. A resumed memory snapshot repeats counters, and may
 * repeat random numbers too, so the prefix depends on the plaintext and the nanosecond instead. The checksum is far
 * cheaper than a keyed hash of the plaintext, and the keyed hash hides it. Not thread-safe.
 */
final class NoncePrefix {
    private final CRC32C checksum = new CRC32C();
    private final SipHash hash = new SipHash();
    private final byte[] input = new byte[2 * Long.BYTES];

    NoncePrefix(SecureRandom random) {
        random.nextBytes(input);
        hash.init(new KeyParameter(input));
    }

    long of(byte[] plain, int offset, int length, long nowNanos) {
        checksum.reset();
        checksum.update(plain, offset, length);
        Gcm.LONGS.set(input, 0, checksum.getValue());
        Gcm.LONGS.set(input, Long.BYTES, nowNanos);
        hash.update(input, 0, input.length);
        return hash.doFinal();
    }
}
