package io.murmur.ledger.state;

import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * The sessions that are too far back in a lock's queue to get a permit. A leader sends them as the value of the lock's
 * latest change. It names those that must wait, so that an empty value, as in the feed itself, makes all retry.
 *
 * <p>A leader of 0.8 always sends an empty value.
 *
 * @param position that of the change; the sessions are from a state at or after it
 */
public record BlockedWaiters(long position, Set<Long> sessions) {

    public static BlockedWaiters of(ChangeFeed.Numbered change) {
        Set<Long> sessions = new HashSet<>();
        for (ByteBuffer ids = ByteBuffer.wrap(change.value().value().toArray()); ids.hasRemaining(); ) {
            sessions.add(ids.getLong());
        }
        return new BlockedWaiters(change.position(), sessions);
    }

    Bytes encode() {
        ByteBuffer ids = ByteBuffer.allocate(Long.BYTES * sessions.size());
        sessions.forEach(ids::putLong);
        return Bytes.of(ids.array());
    }

    /** Returns whether a session that got no permit at a position should ask again. */
    public boolean wakes(long session, long refusedPosition) {
        return position > refusedPosition && !sessions.contains(session);
    }
}
