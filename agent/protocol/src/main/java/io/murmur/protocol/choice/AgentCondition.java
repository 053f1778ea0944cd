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
 * The load and latency that an agent publishes about itself. The scales are coarse so that updates are rare.
 *
 * @param load machine load per processor in tenths, 0 to {@value #LOAD_MAX}; 10 is fully busy
 * @param latency round-trip time to peers: 0 below 250 microseconds, plus one per doubling, up to {@value #LATENCY_MAX}
 */
public record AgentCondition(int load, int latency) {
    public static final int LOAD_MAX = 20;
    public static final int LATENCY_MAX = 12;

    /** The name under which the entry is published. */
    public static final String NAME = OwnedName.RESERVED + "condition";

    private static final long LATENCY_NANOS = 250_000;
    private static final byte[] NAME_BYTES = NAME.getBytes(StandardCharsets.UTF_8);

    public AgentCondition {
        if (load < 0 || load > LOAD_MAX || latency < 0 || latency > LATENCY_MAX) {
            throw new IllegalArgumentException("out of range: load " + load + ", latency " + latency);
        }
    }

    /** Quantises a load and a latency. */
    public static AgentCondition of(double load, long latencyNanos) {
        int doublings = Long.SIZE - Long.numberOfLeadingZeros(Math.max(0, latencyNanos) / LATENCY_NANOS);
        return new AgentCondition(Math.clamp(Math.round(10 * load), 0, LOAD_MAX), Math.min(doublings, LATENCY_MAX));
    }

    /** Returns whether this differs enough from the published condition to be worth a write. */
    public boolean differsFrom(@Nullable AgentCondition published) {
        return published == null || Math.abs(load - published.load) > 1 || Math.abs(latency - published.latency) > 1;
    }

    /** Returns the key under which an agent publishes its condition. */
    public static byte[] key(Writer agent) {
        return OwnedName.of(List.of(agent), NAME_BYTES).key();
    }

    /** Returns the entry's value. */
    public byte[] encode() {
        return new byte[] {(byte) load, (byte) latency};
    }

    /** Decodes an entry. Returns null if it is not a valid condition entry. */
    public static @Nullable AgentCondition read(Entry entry) {
        if (entry.keyLength() != OwnedKey.PREFIX_BYTES + NAME_BYTES.length || entry.kind() != Kind.INLINE) {
            return null;
        }
        byte[] key = entry.keyBytes();
        byte[] value = entry.value();
        boolean valid = OwnedKey.isOwned(key)
                && Arrays.equals(key, OwnedKey.PREFIX_BYTES, key.length, NAME_BYTES, 0, NAME_BYTES.length)
                && value.length >= 2
                && value[0] >= 0
                && value[0] <= LOAD_MAX
                && value[1] >= 0
                && value[1] <= LATENCY_MAX;
        return valid ? new AgentCondition(value[0], value[1]) : null;
    }
}
