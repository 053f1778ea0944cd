package io.murmur.sim.live;

import java.io.ByteArrayOutputStream;

/**
 * Encodes the difference between two pictures that have one number per agent. The encoding is a sequence of runs: the
 * number of agents to skip, the number to change, and their new value. Numbers are unsigned LEB128 varints.
 */
final class PixelChanges {
    private static final int MORE = 0x80;
    private static final int BITS = 7;

    private PixelChanges() {}

    /** Returns the changes from {@code shown} to {@code now}, and applies them to {@code shown}. */
    static byte[] diff(int[] shown, int[] now) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int written = 0;
        int at = 0;
        while (at < now.length) {
            int value = now[at];
            if (value == shown[at]) {
                at++;
                continue;
            }
            int start = at;
            while (at < now.length && now[at] == value && shown[at] != value) {
                shown[at++] = value;
            }
            number(out, start - written);
            number(out, at - start);
            number(out, value);
            written = at;
        }
        return out.toByteArray();
    }

    private static void number(ByteArrayOutputStream out, int number) {
        int left = number;
        while (left >= MORE) {
            out.write((left & (MORE - 1)) | MORE);
            left >>>= BITS;
        }
        out.write(left);
    }
}
