package io.murmur.sim.network;

import static io.murmur.sim.format.Key.Unit.MILLIS;

import io.murmur.sim.format.Key;
import io.murmur.sim.format.Kind;
import io.murmur.sim.format.Kinds;

/** A distribution of one-way datagram latency, in nanoseconds. */
@Kinds(
        value = {Latency.Constant.class, Latency.Uniform.class, Latency.LogNormal.class},
        byDefault = "log-normal")
public sealed interface Latency {
    /** Returns the latency at a quantile. It is at least {@link #leastNanos}. */
    long quantileNanos(double share);

    /** Returns the minimum latency, which is positive. */
    long leastNanos();

    /** Returns the maximum latency. */
    long mostNanos();

    /** A constant latency. */
    @Kind(name = "constant", meaning = "all datagrams have the same latency")
    record Constant(
            @Key(
                    value = "the latency, in ms",
                    name = "millis",
                    byDefault = "1",
                    max = 60_000,
                    unit = MILLIS,
                    alwaysWritten = true)
            long nanos)
            implements Latency {
        public Constant {
            requireOrder(1, nanos);
        }

        @Override
        public long quantileNanos(double share) {
            return nanos;
        }

        @Override
        public long leastNanos() {
            return nanos;
        }

        @Override
        public long mostNanos() {
            return nanos;
        }
    }

    /** A uniform distribution between two bounds. */
    @Kind(name = "uniform", meaning = "all latencies between two bounds are equally likely")
    record Uniform(
            @Key(
                    value = "the minimum latency, in ms",
                    name = "leastMillis",
                    byDefault = "1",
                    max = 60_000,
                    unit = MILLIS,
                    alwaysWritten = true)
            long leastNanos,

            @Key(
                    value = "the maximum latency, in ms",
                    name = "mostMillis",
                    byDefault = "10",
                    max = 60_000,
                    unit = MILLIS,
                    alwaysWritten = true)
            long mostNanos)
            implements Latency {
        public Uniform {
            requireOrder(leastNanos, mostNanos);
        }

        @Override
        public long quantileNanos(double share) {
            return leastNanos + (long) (share * (mostNanos - leastNanos));
        }
    }

    /**
     * A log-normal distribution, which matches measurements of real networks, given by its median and 99th percentile.
     * Latencies are clamped to between a tenth of the median and ten times the 99th percentile.
     */
    @Kind(name = "log-normal", meaning = "a long-tailed distribution, as in real networks")
    record LogNormal(
            @Key(
                    value = "the median latency, in ms",
                    name = "medianMillis",
                    byDefault = "1",
                    max = 60_000,
                    unit = MILLIS,
                    alwaysWritten = true)
            long medianNanos,

            @Key(
                    value = "the 99th percentile latency, in ms",
                    name = "p99Millis",
                    byDefault = "10",
                    max = 60_000,
                    unit = MILLIS,
                    alwaysWritten = true)
            long p99Nanos)
            implements Latency {
        private static final double NORMAL_P99 = 2.3263478740408408;

        public LogNormal {
            requireOrder(10, medianNanos);
            requireOrder(medianNanos, p99Nanos);
        }

        @Override
        public long quantileNanos(double share) {
            double sigma = Math.log((double) p99Nanos / medianNanos) / NORMAL_P99;
            double nanos = medianNanos * Math.exp(sigma * Normal.quantile(share));
            return Math.clamp((long) nanos, leastNanos(), mostNanos());
        }

        @Override
        public long leastNanos() {
            return medianNanos / 10;
        }

        @Override
        public long mostNanos() {
            return 10 * p99Nanos;
        }
    }

    private static void requireOrder(long least, long most) {
        if (least < 1 || most < least) {
            throw new IllegalArgumentException("latencies of " + least / 1e6 + " to " + most / 1e6 + " ms");
        }
    }
}
