package io.murmur.protocol.deletion;

import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Records that an agent has left with its disk, so that {@link Settlement} waits as it would for a dead member. The
 * marker is a tombstone, so it outlasts every roster. All agents write the same key, and a later write stops the
 * multicast of an earlier one.
 *
 * <p>Neither its writer's return nor {@code murmur forget} ends the marker: other agents that left may rely on it.
 */
public final class LeaveMarker {
    /** The key has the prefix of the values that merge, because every release hides such keys from readers. */
    private static final Bytes KEY =
            Bytes.of(("\0\3" + OwnedName.RESERVED + "\0left").getBytes(StandardCharsets.US_ASCII));

    private static final Hash POSITION = Scope.SWARM.position(KEY.toArray(), new Hasher());

    private LeaveMarker() {}

    /** Returns the marker of a state, or null. */
    public static @Nullable Entry find(State state) {
        Entry marker = state.tombstones() == 0 ? null : state.get(POSITION);
        return marker != null && marker.isTombstone() ? marker : null;
    }

    /** Returns when the marker of a state was written, in Unix milliseconds, or 0 if it has none. */
    public static long millis(State state) {
        Entry marker = find(state);
        return marker == null ? 0 : Version.millis(marker.version());
    }

    /**
     * Queues the marker's write, unless the marker is younger than a retention. Such a marker lasts long enough to
     * cover this agent's absence too.
     */
    public static void write(AgentContext local, GossipSettings settings) {
        if (local.wallMillis() - millis(local.state()) >= settings.tombstoneNanos() / 1_000_000) {
            local.writeAcknowledged(KEY, null, Scope.SWARM);
        }
    }
}
