package io.murmur.protocol.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A strict UTF-8 decoder. */
final class Utf8 {
    private Utf8() {}

    /** Decodes the bytes, or returns null unless they are canonical UTF-8. */
    static @Nullable String decode(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
        byte[] canonical = text.getBytes(StandardCharsets.UTF_8);
        return Arrays.equals(canonical, 0, canonical.length, bytes, offset, offset + length) ? text : null;
    }
}
