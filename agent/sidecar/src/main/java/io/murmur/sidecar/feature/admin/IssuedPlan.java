package io.murmur.sidecar.feature.admin;

import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.KeyPermit;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The value of an agent's entry about the swarm's keys.
 *
 * @param permit null unless the swarm requires one
 */
record IssuedPlan(KeyPlan plan, @Nullable KeyPermit permit) {
    /** Format 1 is the plan alone. Format 2 puts a permit before it. */
    private static final int PERMITTED = 2;

    Bytes encode() {
        RecordWriter to = new RecordWriter();
        if (permit != null) {
            to.u8(PERMITTED).bytes(permit.encode());
        }
        return to.bytes(plan.encode()).toBytes();
    }

    /** Decodes a value, or returns null if it is malformed. */
    static @Nullable IssuedPlan read(byte[] bytes) {
        boolean permitted = bytes.length > KeyPermit.BYTES && bytes[0] == PERMITTED;
        KeyPermit permit = permitted ? KeyPermit.read(Bytes.copyOf(bytes, 1, KeyPermit.BYTES)) : null;
        KeyPlan plan = KeyPlan.read(permitted ? Arrays.copyOfRange(bytes, 1 + KeyPermit.BYTES, bytes.length) : bytes);
        return plan == null || (permitted && permit == null) ? null : new IssuedPlan(plan, permit);
    }
}
