package io.murmur.sidecar.cli.base;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;

/** How people see what is in the files of an authority. */
public final class Shown {
    private Shown() {}

    /**
     * One line of a text that a stranger wrote. Characters that steer a terminal, or turn the direction of writing, could
     * show another text.
     */
    public static String line(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ");
    }

    /** The id of the agent with a public key, as {@code murmur members} shows it. */
    public static String id(Bytes key) {
        byte[] bytes = key.toArray();
        return HexFormat.of()
                .toHexDigits(new Hasher()
                        .hash(Domain.IDENTITY, bytes, 0, bytes.length)
                        .prefix());
    }

    /** A moment in UTC. */
    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
