package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Records that an agent has left with its disk, and may return with entries whose deletion it misses.
 *
 * <p>Invariant: while a state has this tombstone, its watermark rises only as it would with a dead member. The marker thus
 * lasts until the absence is forgotten, or there is pressure. It is replicated and saved like any entry, so it outlasts
 * every roster. All agents write the same key, and a later write stops the multicast of an earlier one.
 */
public final class LeaveMarker {
    private static final Bytes KEY = Pressure.markerKey("left");

    private LeaveMarker() {}

    static boolean is(Entry entry) {
        return Pressure.isMarker(entry, KEY);
    }

    /** Returns the marker of a state, or null. */
    public static @Nullable Entry find(State state, Hasher hasher) {
        Entry marker = state.get(Scope.SWARM, KEY.toArray(), hasher);
        return marker != null && marker.isTombstone() ? marker : null;
    }

    /** Returns when the marker of a state was written, in Unix milliseconds, or 0 if it has none. */
    public static long millis(State state, Hasher hasher) {
        Entry marker = find(state, hasher);
        return marker == null ? 0 : Version.millis(marker.version());
    }

    /** Queues the marker's write. One that is younger than a retention lasts long enough for this agent too. */
    public static void write(AgentContext local, GossipSettings settings) {
        long ageMillis = local.nowMillis() - millis(local.state(), local.tools().hasher());
        if (ageMillis >= settings.tombstoneNanos() / 1_000_000) {
            local.writeAcknowledged(KEY, null, Scope.SWARM);
        }
    }
}
