package io.murmur.sidecar.feature.enrol;

import io.murmur.disk.DurableFiles;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The ephemeral members that this issuer has enrolled or renewed lately, in two files that are rotated. No write is
 * synced, because no guarantee depends on a record. Thread-safe.
 */
final class EphemeralLog {
    static final String NAME = "ephemeral-enrolments";
    static final int FILE_BYTES_MAX = 1 << 19;

    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.EphemeralLog");

    private final Path current;
    private final Path previous;

    EphemeralLog(Path current) {
        this.current = current;
        this.previous = current.resolveSibling(NAME + ".1");
    }

    synchronized void add(Enrollee added) throws IOException {
        if (current.toFile().length() >= FILE_BYTES_MAX) {
            DurableFiles.rename(current, previous);
        }
        // The line break comes first, so that a partial append spoils no later one.
        String line =
                "\n" + HexFormat.of().formatHex(Enrollee.encode(List.of(added)).toArray());
        Files.writeString(current, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns the oldest first. */
    synchronized List<Enrollee> read() {
        List<Enrollee> all = new ArrayList<>();
        for (Path file : List.of(previous, current)) {
            try {
                for (String line : Files.exists(file)
                        ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
                        : List.<String>of()) {
                    if (line.length() % 2 == 0 && line.chars().allMatch(HexFormat::isHexDigit)) {
                        all.addAll(Enrollee.decode(Bytes.of(HexFormat.of().parseHex(line))));
                    }
                }
            } catch (IOException e) {
                LOG.log(Logger.Level.WARNING, "cannot read " + file + ": " + e);
            }
        }
        return all;
    }
}
