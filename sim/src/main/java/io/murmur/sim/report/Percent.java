package io.murmur.sim.report;

import java.math.BigDecimal;
import java.math.MathContext;

/** Writes a share that a user gave. Whole percents would show a loss of 0.004 as none. */
public final class Percent {
    private static final MathContext DIGITS = new MathContext(4);

    private Percent() {}

    /** Returns a share of 0 to 1 as, for example, {@code 0.4 %}. */
    public static String of(double share) {
        return BigDecimal.valueOf(100 * share)
                        .round(DIGITS)
                        .stripTrailingZeros()
                        .toPlainString() + " %";
    }
}
