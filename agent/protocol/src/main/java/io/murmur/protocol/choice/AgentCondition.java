package io.murmur.protocol.choice;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How an agent is, as it tells the swarm in an entry of its own. The steps are coarse, so that it rarely has to tell anything.
 *
 * @param load of its machine in tenths for each processor, 0 to {@value #LOAD_MAX}; 10 is a machine that is just busy
 * @param latency how long other agents take to answer it: 0 for less than a quarter of a millisecond, and one more for each
 *     doubling, up to {@value #LATENCY_MAX}
 */
public record AgentCondition(int load, int latency) {
    public static final int LOAD_MAX = 20;
    public static final int LATENCY_MAX = 12;

    /** The name of the entry. */
    public static final String NAME = OwnedName.RESERVED + "condition";

    private static final long LATENCY_NANOS = 250_000;
    private static final byte[] NAME_BYTES = NAME.getBytes(StandardCharsets.UTF_8);

    public AgentCondition {
        if (load < 0 || load > LOAD_MAX || latency < 0 || latency > LATENCY_MAX) {
            throw new IllegalArgumentException("a load of " + load + " and a latency of " + latency);
        }
    }

    /** Returns the condition with the nearest steps. */
    public static AgentCondition of(double load, long latencyNanos) {
        int doublings = Long.SIZE - Long.numberOfLeadingZeros(Math.max(0, latencyNanos) / LATENCY_NANOS);
        return new AgentCondition(Math.clamp(Math.round(10 * load), 0, LOAD_MAX), Math.min(doublings, LATENCY_MAX));
    }

    /** Returns whether this differs so much from what was told that it is worth an entry. */
    public boolean isNews(@Nullable AgentCondition told) {
        return told == null || Math.abs(load - told.load) > 1 || Math.abs(latency - told.latency) > 1;
    }

    /** Returns the key under which an agent tells its condition. */
    public static byte[] key(Writer agent) {
        return OwnedName.of(List.of(agent), NAME_BYTES).key();
    }

    /** Returns the value that tells this. */
    public byte[] encode() {
        return new byte[] {(byte) load, (byte) latency};
    }

    /** Returns what an entry tells. Null if it tells no condition. */
    public static @Nullable AgentCondition read(Entry entry) {
        if (entry.keyLength() != OwnedKey.PREFIX_BYTES + NAME_BYTES.length || entry.kind() != Kind.INLINE) {
            return null;
        }
        byte[] key = entry.keyBytes();
        byte[] value = entry.value();
        boolean tells = OwnedKey.isOwned(key)
                && Arrays.equals(key, OwnedKey.PREFIX_BYTES, key.length, NAME_BYTES, 0, NAME_BYTES.length)
                && value.length >= 2
                && value[0] >= 0
                && value[0] <= LOAD_MAX
                && value[1] >= 0
                && value[1] <= LATENCY_MAX;
        return tells ? new AgentCondition(value[0], value[1]) : null;
    }
}
