package io.murmur.voting.census;

import io.murmur.protocol.host.AgentContext;

/** Requests an agent's place from the asker, for a roll in which it has none yet. */
final class PlaceFetch {
    /** The first requests of a whole roll are spread so that the asker gets one in this time. */
    private static final long NANOS_PER_PLACE = 200_000;

    private static final int DOUBLINGS_MAX = 5;

    private final Census census;
    private int requests;
    private long dueNanos;

    PlaceFetch(Census census) {
        this.census = census;
        AgentContext local = census.context().local();
        long delayNanos = (long) (local.random().nextDouble() * windowNanos());
        this.dueNanos = local.nowNanos() + (census.asker() == null ? delayNanos : 0);
    }

    private long windowNanos() {
        return census.entry().question().roll().size() * NANOS_PER_PLACE;
    }

    long dueNanos() {
        return dueNanos;
    }

    void advance() {
        long nowNanos = census.context().local().nowNanos();
        if (nowNanos >= dueNanos) {
            dueNanos = nowNanos + (Math.max(census.turnNanos(), windowNanos()) << Math.min(requests++, DOUBLINGS_MAX));
            census.sendToAsker(new CensusMessage.PlaceRequest(census.id()));
        }
    }
}
