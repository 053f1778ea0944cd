package io.murmur.sidecar.api.http;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Spreads one team's requests over time (the generic cell rate algorithm). They are delayed before they are refused,
 * because a client that is refused at once costs as much as one that is served. Thread-safe.
 */
public final class Pace {
    /** A request that would wait for longer is refused, after this time. */
    static final long DELAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** The bytes of a body that count as one more request. */
    public static final double REQUEST_BYTES = 16 << 10;

    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final double LOAD_NANOS = 4e9;

    private final String team;
    private final IntSupplier perSecond;
    private long dueNanos = System.nanoTime() - BURST_NANOS;
    /** The recent work, which decays with {@link #LOAD_NANOS}. */
    private double busyNanos;

    private long chargedNanos = System.nanoTime();
    private long requests;
    private long refusals;

    Pace(String team, IntSupplier perSecond) {
        this.team = team;
        this.perSecond = perSecond;
    }

    /** Counts work that is done anyway, in requests, and returns how long the team should now wait. */
    public synchronized long charge(double cost) {
        long nowNanos = System.nanoTime();
        long waitNanos = Math.max(dueNanos - nowNanos, -BURST_NANOS);
        long costNanos = (long) (cost * 1e9 / perSecond.getAsInt());
        dueNanos = nowNanos + waitNanos + costNanos;
        busyNanos = load() * LOAD_NANOS + costNanos;
        chargedNanos = nowNanos;
        return Math.clamp(waitNanos, 0, DELAY_NANOS_MAX);
    }

    /** Returns the share of the rate that the last seconds have used. */
    public synchronized double load() {
        return busyNanos / LOAD_NANOS * Math.exp((chargedNanos - System.nanoTime()) / LOAD_NANOS);
    }

    /** Counts a request, and returns its delay. */
    public synchronized long admit(double cost) throws ApiException {
        if (dueNanos - System.nanoTime() > DELAY_NANOS_MAX) {
            throw refuse(
                    ProblemKind.TEAM_LIMIT,
                    "makes more than " + perSecond.getAsInt() + " requests a second at this agent (gateway.requests)");
        }
        requests++;
        return charge(cost);
    }

    /** Counts the refusal of a request at any of the team's limits. */
    public synchronized ApiException refuse(ProblemKind kind, String what) {
        refusals++;
        return new ApiException(kind, "the team " + team + " " + what);
    }

    public synchronized long requests() {
        return requests;
    }

    public synchronized long refusals() {
        return refusals;
    }
}
