package io.murmur.sidecar.trust.security;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.function.IntFunction;

/**
 * Random bytes that differ between the copies of a memory snapshot. The JDK's generators keep their state and a buffer
 * in the process, so this one asks the kernel each time. The kernel reseeds only if the hypervisor announces the copy,
 * so the clocks are mixed in.
 */
public final class FreshRandom extends SecureRandom {
    private static final long serialVersionUID = 1;
    private static final int BLOCK_BYTES = 32;

    private final transient IntFunction<byte[]> kernel;

    public FreshRandom() {
        this(unbuffered()::generateSeed);
    }

    FreshRandom(IntFunction<byte[]> kernel) {
        this.kernel = kernel;
    }

    private static SecureRandom unbuffered() {
        try {
            return SecureRandom.getInstance("NativePRNGNonBlocking");
        } catch (NoSuchAlgorithmException notUnix) {
            return new SecureRandom();
        }
    }

    @Override
    public void nextBytes(byte[] bytes) {
        for (int at = 0; at < bytes.length; at += BLOCK_BYTES) {
            System.arraycopy(block(), 0, bytes, at, Math.min(BLOCK_BYTES, bytes.length - at));
        }
    }

    private byte[] block() {
        ByteBuffer input = ByteBuffer.allocate(BLOCK_BYTES + 2 * Long.BYTES)
                .put(kernel.apply(BLOCK_BYTES))
                .putLong(System.nanoTime())
                .putLong(System.currentTimeMillis());
        try {
            return MessageDigest.getInstance("SHA-256").digest(input.array());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
