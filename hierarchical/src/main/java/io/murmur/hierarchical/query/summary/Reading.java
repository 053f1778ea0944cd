package io.murmur.hierarchical.query.summary;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * What an agent reports under one name.
 *
 * @param value a number in millionths, or the hash of a text
 */
public record Reading(long value, boolean text) {
    /** The decimal places of a number. */
    public static final int SCALE = 6;

    /** The longest text, in bytes of UTF-8. */
    public static final int TEXT_BYTES_MAX = 1_024;

    /** ASCII digits only, and short enough that no input makes the conversion slow. */
    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?(\\d{1,40}(\\.\\d{0,40})?|\\.\\d{1,40})([eE][+-]?\\d{1,3})?");

    public static Reading ofMillionths(long value) {
        return new Reading(value, false);
    }

    /**
     * Parses a decimal number, such as {@code 71.5}, {@code -3} or {@code 2e9}. Rounds it to six decimal places, half to even.
     *
     * @throws IllegalArgumentException if it is not a number or is out of range
     */
    public static Reading parse(String number) {
        if (!DECIMAL.matcher(number).matches()) {
            throw new IllegalArgumentException("the value must be a decimal number, such as 71.5, -3 or 2e9");
        }
        BigInteger whole =
                new BigDecimal(number).setScale(SCALE, RoundingMode.HALF_EVEN).unscaledValue();
        if (whole.abs().bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException(
                    number + " is outside the range of +/-" + decimal(Long.MAX_VALUE) + "; use a larger unit");
        }
        return ofMillionths(whole.longValue());
    }

    /**
     * Hashes a text.
     *
     * @throws IllegalArgumentException if it is empty or too long
     */
    public static Reading ofText(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (utf8.length == 0 || utf8.length > TEXT_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a text must have 1 to " + TEXT_BYTES_MAX + " bytes, not " + utf8.length);
        }
        return new Reading(new Hasher().value(utf8, 0, utf8.length).prefix(), true);
    }

    /** Converts millionths to a decimal number that prints without an exponent or trailing zeros. */
    public static BigDecimal decimal(BigInteger millionths) {
        BigDecimal stripped = new BigDecimal(millionths, SCALE).stripTrailingZeros();
        return stripped.setScale(Math.max(0, stripped.scale()));
    }

    public static BigDecimal decimal(long millionths) {
        return decimal(BigInteger.valueOf(millionths));
    }

    public void write(RecordWriter to) {
        to.u8(text ? 1 : 0).u64(value);
    }

    public static Reading read(RecordReader from) {
        int kind = from.u8();
        from.check(kind <= 1);
        return new Reading(from.u64(), kind == 1);
    }
}
