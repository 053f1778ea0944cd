package io.murmur.sidecar.os.transport;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import org.jspecify.annotations.Nullable;

/** Reads Linux's uptime. Every agent does so once a second, so the process keeps the file open. */
final class Uptime {
    private static final long NANOS_PER_HUNDREDTH = 10_000_000L;
    private static final @Nullable RandomAccessFile FILE = open();

    private Uptime() {}

    private static @Nullable RandomAccessFile open() {
        try {
            return new RandomAccessFile("/proc/uptime", "r");
        } catch (FileNotFoundException e) {
            return null;
        }
    }

    /** See {@link MachineClocks#uptimeNanos}. */
    static synchronized long nanos() {
        if (FILE == null) {
            return MachineClocks.UNKNOWN;
        }
        try {
            byte[] text = new byte[64];
            FILE.seek(0);
            return parse(text, FILE.read(text));
        } catch (IOException e) {
            return MachineClocks.UNKNOWN;
        }
    }

    /** Parses the first number of a line such as {@code 3507.35 6234.90}: seconds, with two decimals. */
    static long parse(byte[] text, int length) {
        long hundredths = 0;
        for (int i = 0; i < length; i++) {
            if (text[i] >= '0' && text[i] <= '9') {
                hundredths = 10 * hundredths + (text[i] - '0');
            } else if (text[i] != '.') {
                boolean complete = text[i] == ' ' && i > 3 && text[i - 3] == '.';
                return complete ? hundredths * NANOS_PER_HUNDREDTH : MachineClocks.UNKNOWN;
            }
        }
        return MachineClocks.UNKNOWN;
    }
}
