package io.murmur.sidecar.cli.base;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.HexFormat;

/** Formats untrusted text and agent ids for display. */
public final class Display {
    private Display() {}

    /** Flattens untrusted text to one line. Control and bidirectional characters could otherwise spoof the output. */
    public static String line(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ");
    }

    /** Returns the id of the agent with this public key, as {@code murmur members} shows it. */
    public static String id(Bytes key) {
        byte[] bytes = key.toArray();
        return HexFormat.of()
                .toHexDigits(new Hasher()
                        .hash(Domain.IDENTITY, bytes, 0, bytes.length)
                        .prefix());
    }
}
