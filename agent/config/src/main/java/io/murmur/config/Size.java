package io.murmur.config;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A non-negative number of bytes, written as in the configuration. */
public record Size(long bytes) {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,12})\\s*(B|KiB|MiB|GiB|)", Pattern.CASE_INSENSITIVE);
    private static final long KIB = 1_024;

    public Size {
        if (bytes < 0) {
            throw new IllegalArgumentException("negative size: " + bytes + " bytes");
        }
    }

    /**
     * Parses {@code 1200}, {@code 1200B}, {@code 16KiB}, {@code 4MiB} or {@code 1GiB}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Size parse(String text) {
        Matcher matcher = TEXT.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "not a size: " + text + "; use a whole number of KiB, MiB or GiB, as in 32MiB");
        }
        long unit = switch (matcher.group(2).toLowerCase(Locale.ROOT)) {
            case "kib" -> KIB;
            case "mib" -> KIB * KIB;
            case "gib" -> KIB * KIB * KIB;
            default -> 1;
        };
        return new Size(Math.multiplyExact(Long.parseLong(matcher.group(1)), unit));
    }

    /** Returns the size as an int, or throws {@link ArithmeticException} on overflow. */
    public int intBytes() {
        return Math.toIntExact(bytes);
    }

    /** Formats the size for {@link #parse}, in the largest unit that divides it. */
    @Override
    public String toString() {
        if (bytes == 0 || bytes % KIB != 0) {
            return bytes + "B";
        }
        long kib = bytes / KIB;
        if (kib % KIB != 0) {
            return kib + "KiB";
        }
        long mib = kib / KIB;
        return mib % KIB == 0 ? mib / KIB + "GiB" : mib + "MiB";
    }
}
