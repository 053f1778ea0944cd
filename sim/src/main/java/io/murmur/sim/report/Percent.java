package io.murmur.sim.report;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats a fraction as a percentage with four significant digits, so that a loss of 0.004 is not shown as 0 %. */
public final class Percent {
    private static final MathContext DIGITS = new MathContext(4);

    private Percent() {}

    /** Formats a fraction from 0 to 1, for example as {@code 0.4 %}. */
    public static String of(double share) {
        return BigDecimal.valueOf(100 * share)
                        .round(DIGITS)
                        .stripTrailingZeros()
                        .toPlainString() + " %";
    }
}
