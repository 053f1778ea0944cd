package io.murmur.sidecar.api.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Encodes ids, bytes and enum constants for JSON documents and for display. */
public final class Encodings {
    /** The prefix of a value that is displayed as Base64. */
    public static final String BASE64 = "base64:";

    private Encodings() {}

    /** Returns bytes as text, or as Base64 if they are not UTF-8. Different values never look the same. */
    public static String displayBytes(byte[] value) {
        String text = utf8OrNull(value);
        return text == null ? BASE64 + base64(value) : displayText(text);
    }

    /** Returns the text, or its Base64 form if the text itself starts with {@link #BASE64}. */
    public static String displayText(String text) {
        return text.startsWith(BASE64) ? BASE64 + base64(text.getBytes(StandardCharsets.UTF_8)) : text;
    }

    public static String hex(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    public static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    public static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    public static @Nullable String utf8OrNull(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
