package io.murmur.protocol.event;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The ring of keys under which an agent publishes its events. Each event overwrites the oldest one, but only after that
 * has had time to reach every agent. The ring therefore bounds both storage and the event rate.
 */
public final class EventRing {
    /** The number of keys per agent. */
    public static final int SLOTS = 16;

    /** The number of gossip intervals before an event may be overwritten. */
    public static final int HOLD_INTERVALS = 10;

    private static final byte[] NAME = (OwnedName.RESERVED + "event/").getBytes(StandardCharsets.UTF_8);

    private EventRing() {}

    /**
     * The slot for an agent's next event.
     *
     * @param waitMillis the time until it may be overwritten; 0 or less if it is available
     */
    public record Slot(Bytes key, long waitMillis) {}

    /** Returns the slot for an agent's next event. */
    public static Slot next(State state, Writer agent, long nowMillis, long holdMillis, Hasher hasher) {
        byte[] oldest = key(agent, 0);
        long since = Long.MAX_VALUE;
        for (int slot = 0; slot < SLOTS && since > Version.NEVER; slot++) {
            byte[] key = key(agent, slot);
            Entry published = state.get(Scope.SWARM, key, hasher);
            long version = published == null ? Version.NEVER : published.version();
            if (version < since) {
                since = version;
                oldest = key;
            }
        }
        // if the clock was stepped back, still wait no longer than the hold time
        long wait = Math.min(holdMillis, Version.millis(since) + holdMillis - nowMillis);
        return new Slot(Bytes.of(oldest), since == Version.NEVER ? 0 : wait);
    }

    static byte[] key(Writer agent, int slot) {
        byte[] name = Arrays.copyOf(NAME, NAME.length + 1);
        name[NAME.length] = (byte) Character.forDigit(slot, SLOTS);
        return OwnedName.of(List.of(agent), name).key();
    }

    /** Returns whether an entry occupies a slot of an event ring. */
    public static boolean isEvent(Entry entry) {
        int end = OwnedKey.PREFIX_BYTES + NAME.length;
        if (entry.keyLength() != end + 1 || entry.kind() != Kind.INLINE || entry.scope() != Scope.SWARM) {
            return false;
        }
        byte[] key = entry.keyBytes();
        return OwnedKey.isOwned(key) && Arrays.equals(key, OwnedKey.PREFIX_BYTES, end, NAME, 0, NAME.length);
    }
}
