package io.murmur.sidecar.cli.base;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;

/** Formats untrusted text, agent ids and timestamps for display. */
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

    /** Formats epoch milliseconds in UTC, to the second. */
    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
