package io.murmur.sidecar.api.gather;

import java.util.concurrent.TimeUnit;

/** Admits a fixed number of operations in each second. Thread-safe. */
public final class RateLimit {
    private final int perSecond;
    private long second;
    private int admitted;

    public RateLimit(int perSecond) {
        this.perSecond = perSecond;
    }

    public synchronized boolean tryAcquire(long nowNanos) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
        if (now != second) {
            second = now;
            admitted = 0;
        }
        boolean free = admitted < perSecond;
        admitted += free ? 1 : 0;
        return free;
    }
}
