package io.murmur.voting.factor;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One factor of a rule.
 *
 * @param percent the part of its weight that a voter loses with a score of 0
 * @param halfLifeHours the time in which a score moves halfway to the measured value
 */
public record Term(Factor factor, int percent, int halfLifeHours) {
    public static final int HALF_LIFE_HOURS_DEFAULT = 7 * 24;
    public static final int HALF_LIFE_HOURS_MAX = 366 * 24;

    private static final long HOUR_MILLIS = 3_600_000;
    private static final int SCALE_BITS = 30;
    private static final int FRACTION_BITS = 16;

    /** Parses {@code NAME=PERCENT}, optionally followed by a half-life such as {@code :12h} or {@code :7d}. */
    static Term parse(String text) {
        if (!text.matches("[a-z]+=\\d{1,5}(:\\d{1,5}[hd])?")) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not NAME=PERCENT or NAME=PERCENT:HALF-LIFE, such as presence=20:7d");
        }
        String[] parts = text.split("[=:]", -1);
        List<String> words = Stream.of(Factor.values()).map(Factor::word).toList();
        if (!words.contains(parts[0])) {
            throw new IllegalArgumentException(
                    "there is no factor \"" + parts[0] + "\": choose from " + String.join(", ", words));
        }
        int hours = parts.length == 2
                ? HALF_LIFE_HOURS_DEFAULT
                : Integer.parseInt(parts[2], 0, parts[2].length() - 1, 10) * (text.endsWith("d") ? 24 : 1);
        return new Term(Factor.valueOf(parts[0].toUpperCase(Locale.ROOT)), Integer.parseInt(parts[1]), hours);
    }

    /** Returns the half-life as {@link #parse} reads it. */
    public String halfLife() {
        return halfLifeHours % 24 == 0 ? halfLifeHours / 24 + "d" : halfLifeHours + "h";
    }

    /** Moves a score towards a measured value. It rounds towards that value, so that the score reaches it. */
    public int decayed(int score, int measured, long elapsedMillis) {
        long halfLifeMillis = halfLifeHours * HOUR_MILLIS;
        long halvings = Math.min(SCALE_BITS + 1, elapsedMillis / halfLifeMillis);
        long fraction = ((elapsedMillis % halfLifeMillis) << FRACTION_BITS) / halfLifeMillis;
        long retained = (1L << SCALE_BITS) >> halvings;
        long root = 1L << (SCALE_BITS - 1);
        // each bit of the fraction is another square root of a half
        for (int bit = FRACTION_BITS - 1; bit >= 0; bit--) {
            root = BigInteger.valueOf(root << SCALE_BITS).sqrt().longValueExact();
            if (((fraction >> bit) & 1) == 1) {
                retained = (retained * root) >> SCALE_BITS;
            }
        }
        return measured + (int) ((score - measured) * retained / (1L << SCALE_BITS));
    }
}
