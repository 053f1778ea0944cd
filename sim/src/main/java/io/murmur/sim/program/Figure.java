package io.murmur.sim.program;

import java.math.BigDecimal;

/**
 * One of a program's figures, over all agents. A counter has only a sum.
 *
 * @param count the number of samples; 0 for a counter
 * @param p50 the median, within 1 %
 * @param p99 the 99th percentile, within 1 %
 */
public record Figure(
        String name, long count, BigDecimal sum, double mean, double min, double p50, double p99, double max) {
    static Figure counter(String name, BigDecimal sum) {
        return new Figure(name, 0, sum, 0, 0, 0, 0, 0);
    }

    public boolean isCounter() {
        return count == 0;
    }
}
