package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The probes of the last second. A peer that has restarted cannot decrypt the first datagram of each other agent.
 * Unless those are sent again, its direct and its indirect probes all fail together.
 */
final class RecentProbes {
    private static final int SIZE_MAX = 64;
    private static final long LIFETIME_NANOS = 1_000_000_000L;
    /** Once after a reset, and once more under the new pair key. */
    private static final int RESENDS_MAX = 2;

    private final ArrayDeque<Probe> probes = new ArrayDeque<>();

    private static final class Probe {
        final Address to;
        final Bytes datagram;
        final long nanos;
        int resends;

        Probe(Address to, Bytes datagram, long nanos) {
            this.to = to;
            this.datagram = datagram;
            this.nanos = nanos;
        }
    }

    void add(Address to, Bytes datagram, long nowNanos) {
        expire(nowNanos);
        if (probes.size() == SIZE_MAX) {
            probes.removeFirst();
        }
        probes.add(new Probe(to, datagram, nowNanos));
    }

    /** Returns the probes to send to an address again. */
    List<Bytes> resend(Address to, long nowNanos) {
        expire(nowNanos);
        List<Bytes> datagrams = new ArrayList<>();
        for (Probe probe : probes) {
            if (probe.to.equals(to) && probe.resends++ < RESENDS_MAX) {
                datagrams.add(probe.datagram);
            }
        }
        return datagrams;
    }

    Stream<Address> addresses(long nowNanos) {
        expire(nowNanos);
        return probes.stream().map(probe -> probe.to);
    }

    private void expire(long nowNanos) {
        while (!probes.isEmpty() && nowNanos - probes.getFirst().nanos > LIFETIME_NANOS) {
            probes.removeFirst();
        }
    }
}
