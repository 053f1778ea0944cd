package io.murmur.sidecar.transport;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The clocks of a machine. Each of them tells something that the others do not. */
interface MachineClocks {
    /** The {@link #uptimeNanos} of a system that does not tell it. */
    long UNKNOWN = -1;

    /** Nanoseconds since some moment. It never goes back, and on most systems it stands still while the machine sleeps. */
    long awakeNanos();

    /** Milliseconds since the Unix epoch, by a clock that people and time servers set. */
    long wallMillis();

    /** Nanoseconds since the machine started, with the time that it slept; or {@link #UNKNOWN}. To a hundredth of a second. */
    long uptimeNanos();

    /** Returns the clocks of this machine. Only Linux tells how long it slept. */
    static MachineClocks system() {
        return new MachineClocks() {
            private static final Path UPTIME = Path.of("/proc/uptime");

            @Override
            public long awakeNanos() {
                return System.nanoTime();
            }

            @Override
            public long wallMillis() {
                return System.currentTimeMillis();
            }

            @Override
            public long uptimeNanos() {
                try {
                    String text = Files.readString(UPTIME, StandardCharsets.US_ASCII);
                    return (long) (Double.parseDouble(text.substring(0, text.indexOf(' '))) * 1e9);
                } catch (IOException | RuntimeException e) {
                    return UNKNOWN;
                }
            }
        };
    }
}
