package io.murmur.sidecar.enrol;

import io.murmur.protocol.roster.Address;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Limits the requests that an issuer handles in each second, in all and from each IP address. Not thread-safe. */
final class RequestLimit {
    static final int PER_SECOND = 200;
    static final int PER_SOURCE = 50;

    /** Holds only sources with an admitted request, so at most {@link #PER_SECOND}. */
    private final Map<Address, Integer> bySource = new HashMap<>();

    private long second;
    private int admitted;

    boolean tryAcquire(Address from, long nowNanos) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
        if (now != second) {
            second = now;
            admitted = 0;
            bySource.clear();
        }
        Address source = new Address(from.high(), from.low(), 1);
        if (admitted >= PER_SECOND || bySource.getOrDefault(source, 0) >= PER_SOURCE) {
            return false;
        }
        admitted++;
        bySource.merge(source, 1, Integer::sum);
        return true;
    }
}
