package io.murmur.config.text;

import java.util.HexFormat;

/**
 * Escapes characters that can control a terminal, forge a log line, reverse the text direction or hide in text. Uses
 * JSON escapes, so a single-line JSON document keeps its meaning.
 */
public final class ControlCharacters {
    // Emoji, Persian and Indic scripts need these two format characters.
    private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    private static final int ZERO_WIDTH_JOINER = 0x200D;

    private ControlCharacters() {}

    /** Escapes all control characters, so that the result is one line. */
    public static String escape(String text) {
        return escape(text, "");
    }

    /** Escapes control characters other than line feeds and tabs. */
    public static String escapeKeepingLayout(String text) {
        return escape(text, "\n\t");
    }

    /**
     * Describes a character for a message: quoted if it is printable ASCII, otherwise by code point and Unicode name.
     */
    public static String name(int codePoint) {
        if (codePoint > ' ' && codePoint <= '~') {
            return "'" + (char) codePoint + "'";
        }
        String name = Character.getName(codePoint);
        return "U+%04X".formatted(codePoint) + (name == null ? "" : " " + name);
    }

    private static String escape(String text, String kept) {
        StringBuilder escaped = new StringBuilder(text.length());
        int i = 0;
        while (i < text.length()) {
            int codePoint = text.codePointAt(i);
            if (isControl(codePoint) && kept.indexOf(codePoint) < 0) {
                for (char unit : Character.toChars(codePoint)) {
                    escaped.append(sequence(unit));
                }
            } else {
                escaped.appendCodePoint(codePoint);
            }
            i += Character.charCount(codePoint);
        }
        return escaped.toString();
    }

    private static boolean isControl(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            case Character.FORMAT -> codePoint != ZERO_WIDTH_NON_JOINER && codePoint != ZERO_WIDTH_JOINER;
            default -> false;
        };
    }

    private static String sequence(char unit) {
        return switch (unit) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u".concat(HexFormat.of().toHexDigits(unit));
        };
    }
}
