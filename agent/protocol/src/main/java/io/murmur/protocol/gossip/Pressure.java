package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * Ends the wait for absent members when an agent is short of capacity. It announces that with a marker, so that agents
 * with other limits collect the same tombstones. The marker is itself a tombstone, which every release replicates.
 */
final class Pressure {
    private static final Bytes MARKER = markerKey("pressure");

    /** The assumed size of a tombstone, with its key and seal. */
    private static final int TOMBSTONE_BYTES = 160;

    private static final long NOT_WAITING = Long.MIN_VALUE;

    private final AgentContext local;
    private final long stepNanos;
    private long announcedMillis;

    /** When this agent last decided to announce. A full agent can write the marker only after it has collected. */
    private long ownMillis;

    private long dueNanos = NOT_WAITING;

    /** @param stepNanos the longest wait before an announcement */
    Pressure(AgentContext local, long stepNanos) {
        this.local = local;
        this.stepNanos = stepNanos;
    }

    /** Returns whether tombstones take a quarter of the capacity, or all entries seven eighths. */
    static boolean isHigh(State state) {
        int tombstones = state.tombstones();
        return state.limits().fill(tombstones, (long) tombstones * TOMBSTONE_BYTES) >= 1 / 4.0
                || state.limits().fill(state.size(), state.bytes()) >= 7 / 8.0;
    }

    /** The prefix is that of the values that merge, which every release hides from readers. */
    static Bytes markerKey(String name) {
        return Bytes.of(("\0\3" + OwnedName.RESERVED + "\0" + name).getBytes(StandardCharsets.US_ASCII));
    }

    static boolean isMarker(Entry entry) {
        return isMarker(entry, MARKER);
    }

    static boolean isMarker(Entry entry, Bytes key) {
        return entry.keyLength() == key.length() && entry.isTombstone() && key.equals(Bytes.of(entry.keyBytes()));
    }

    void onMarker(Entry marker) {
        announcedMillis = Version.millis(marker.version());
        dueNanos = NOT_WAITING;
    }

    /** Returns the last time of pressure, in Unix milliseconds, or 0. */
    long millis() {
        return Math.max(announcedMillis, ownMillis);
    }

    /** Announces pressure after a random wait, which another agent's marker restarts. Called in each round. */
    void check(boolean isHeldBack) {
        if (announcedMillis > local.nowMillis() + local.clock().driftMillisMax()) {
            announcedMillis = 0; // the clock was ahead
        }
        if (!isHeldBack || !isHigh(local.state())) {
            dueNanos = NOT_WAITING;
        } else if (dueNanos == NOT_WAITING) {
            dueNanos = local.nowNanos() + local.random().staggered(stepNanos);
        } else if (local.nowNanos() >= dueNanos) {
            dueNanos = NOT_WAITING;
            ownMillis = local.nowMillis();
        }
        if (ownMillis > local.nowMillis() || announcedMillis >= ownMillis) {
            ownMillis = 0;
        } else if (local.state()
                        .limits()
                        .fill(local.state().size() + 1, local.state().bytes() + TOMBSTONE_BYTES)
                < 1) {
            local.write(MARKER, null);
        }
    }
}
