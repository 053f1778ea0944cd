package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Issues and verifies stateless cookies. A cookie that comes back shows that its holder recently received at the
 * address to which it was sent. It also serves as this agent's nonce for a session.
 *
 * <pre>
 * cookie   time 8 bytes, address 18 bytes, HMAC-SHA-256 of both 14 bytes
 * </pre>
 */
final class Cookies {
    static final int BYTES = 40;

    /** A starved agent takes seconds for each step, and an expired cookie wastes the steps before it. */
    static final long LIFETIME_NANOS = 20_000_000_000L;

    private static final int CONTENT_BYTES = Long.BYTES + Address.BYTES;

    private final Mac mac;

    /** The content of a valid cookie. */
    record Issued(Address address, long nanos) {}

    Cookies(SecureRandom random) {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        try {
            mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC with SHA-256", e);
        }
    }

    Bytes issue(Address to, long nowNanos) {
        ByteBuffer cookie = ByteBuffer.allocate(BYTES)
                .putLong(nowNanos)
                .putLong(to.high())
                .putLong(to.low())
                .putShort((short) to.port());
        mac.update(cookie.array(), 0, CONTENT_BYTES);
        return Bytes.of(cookie.put(mac.doFinal(), 0, BYTES - CONTENT_BYTES).array());
    }

    /** Returns a cookie's content, or null if it has expired or this process did not issue it. */
    @Nullable
    Issued verify(Bytes cookie, long nowNanos) {
        ByteBuffer fields = ByteBuffer.wrap(cookie.toArray());
        long nanos = fields.getLong();
        Address address = new Address(fields.getLong(), fields.getLong(), Short.toUnsignedInt(fields.getShort()));
        boolean authentic = MessageDigest.isEqual(issue(address, nanos).toArray(), fields.array());
        // a cookie from the future was issued after the snapshot from which this process was restored
        return authentic && nanos <= nowNanos && nowNanos - nanos <= LIFETIME_NANOS ? new Issued(address, nanos) : null;
    }
}
