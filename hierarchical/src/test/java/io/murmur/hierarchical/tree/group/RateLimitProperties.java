package io.murmur.hierarchical.tree.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.TestContext;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class RateLimitProperties {
    private static final long INTERVAL_NANOS = 1_000;

    /** An interval starts with the first request after the previous one ends. */
    @Property
    void neverExceedsTheLimitInAnInterval(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 10) int max,
            @ForAll @Size(max = 300) List<@IntRange(max = 400) Integer> pauses) {
        TestContext bench = new TestContext(seed, 1);
        RateLimit quota = new RateLimit(bench.local, INTERVAL_NANOS, max);
        long beganNanos = Long.MIN_VALUE / 2;
        int taken = 0;
        for (int pause : pauses) {
            bench.pass(pause / 8); // often several at the same instant
            bench.pass(pause > 390 ? 3 * INTERVAL_NANOS : 0);
            if (bench.local.nowNanos() - beganNanos >= INTERVAL_NANOS) {
                beganNanos = bench.local.nowNanos();
                taken = 0;
            }
            taken += quota.tryAcquire() ? 1 : 0;
            assertTrue(taken <= max, taken + " in one interval");
        }
    }

    @Property
    void grantsAllRequestsWithinTheLimit(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 10) int max,
            @ForAll @Size(10) List<@IntRange(max = 10) Integer> requesters) {
        TestContext bench = new TestContext(seed, 1);
        RateLimit quota = new RateLimit(bench.local, INTERVAL_NANOS, max);
        for (int all : requesters) {
            for (int i = 0; i < Math.min(all, max); i++) {
                assertTrue(quota.tryAcquire());
            }
            bench.pass(INTERVAL_NANOS);
        }
    }

    /** The last requester is sometimes denied but never starved, and few permits go unused. */
    @Property(tries = 100)
    void starvesNoRequesterWhenTheOrderIsFixed(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 10) int max,
            @ForAll @IntRange(min = 1, max = 50) int requesters) {
        TestContext bench = new TestContext(seed, 1);
        RateLimit quota = new RateLimit(bench.local, INTERVAL_NANOS, max);
        int[] given = new int[requesters];
        int intervals = 60 * Math.ceilDiv(requesters, max);
        for (int interval = 0; interval < intervals; interval++) {
            for (int i = 0; i < requesters; i++) {
                given[i] += quota.tryAcquire() ? 1 : 0;
            }
            bench.pass(INTERVAL_NANOS);
        }
        int all = 0;
        for (int i = 0; i < requesters; i++) {
            assertTrue(given[i] > 0, i + " of " + requesters + " never had a turn");
            all += given[i];
        }
        assertTrue(all >= intervals * Math.min(max, requesters) / 2, all + " in " + intervals + " intervals");
    }
}
