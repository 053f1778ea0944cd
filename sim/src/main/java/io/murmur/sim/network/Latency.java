package io.murmur.sim.network;

/** A distribution of one-way datagram latency, in nanoseconds. */
public sealed interface Latency {
    /** Returns the latency at a quantile. It is at least {@link #leastNanos}. */
    long quantileNanos(double share);

    /** Returns the minimum latency, which is positive. */
    long leastNanos();

    /** Returns the maximum latency. */
    long mostNanos();

    /** A constant latency. */
    record Constant(long nanos) implements Latency {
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
    record Uniform(long leastNanos, long mostNanos) implements Latency {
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
    record LogNormal(long medianNanos, long p99Nanos) implements Latency {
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
