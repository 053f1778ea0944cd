package io.murmur.sidecar.trust.security;

import io.murmur.config.Platform;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Verifies Ed25519 signatures in native code (Amazon Corretto Crypto Provider), twice as fast as Bouncy Castle. Loading
 * it costs a few megabytes and as much time as several thousand verifications save, so it is loaded in the background,
 * and only after that many. If it fails to load, Bouncy Castle remains in use.
 */
final class NativeVerifier {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.security.NativeVerifier");
    private static final String PROVIDER = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";
    /** The bytes that precede a raw key in its X.509 encoding (RFC 8410). */
    private static final byte[] PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");

    /** The number of verifications whose savings pay for loading the library. */
    private static final int LOAD_THRESHOLD = 8_192;

    private static final AtomicInteger VERIFICATIONS = new AtomicInteger();
    private static volatile @Nullable NativeVerifier loaded;

    private final Provider provider;
    private final KeyFactory keys;

    private NativeVerifier(Provider provider) throws GeneralSecurityException {
        this.provider = provider;
        this.keys = KeyFactory.getInstance("Ed25519");
    }

    /** Counts one verification. Returns null until the process has done enough of them and the library has loaded. */
    static @Nullable NativeVerifier ifWorthwhile() {
        if (Platform.CURRENT.loadsCode() && loaded == null && VERIFICATIONS.incrementAndGet() == LOAD_THRESHOLD) {
            Thread.ofPlatform().daemon().name("murmur-native").start(NativeVerifier::load);
        }
        return loaded;
    }

    /** Tries to load the library now, and returns whether it did. */
    static boolean load() {
        try {
            Provider found =
                    (Provider) Class.forName(PROVIDER).getField("INSTANCE").get(null);
            found.getClass().getMethod("assertHealthy").invoke(found);
            loaded = new NativeVerifier(found);
            return true;
        } catch (ReflectiveOperationException | GeneralSecurityException | LinkageError e) {
            LOG.log(Level.DEBUG, "verifying signatures without native code: {0}", e.toString());
            return false;
        }
    }

    /** Converts a raw public key for {@link #verify}. Returns null if it is invalid. */
    @Nullable
    PublicKey key(byte[] key) {
        byte[] encoded = Arrays.copyOf(PREFIX, PREFIX.length + key.length);
        System.arraycopy(key, 0, encoded, PREFIX.length, key.length);
        try {
            return keys.generatePublic(new X509EncodedKeySpec(encoded));
        } catch (GeneralSecurityException e) {
            return null;
        }
    }

    /** Returns true if a signature is valid. False is not final: the caller must fall back to Bouncy Castle. */
    boolean verify(PublicKey key, byte[] signature, int at, int length, byte[] message) {
        try {
            Signature check = Signature.getInstance("Ed25519", provider);
            check.initVerify(key);
            check.update(message);
            return check.verify(signature, at, length);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
