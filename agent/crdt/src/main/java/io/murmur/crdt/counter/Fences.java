package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a deletion win over a concurrent fold, whose key it cannot know. It does know the horizon: the end of a deleted
 * share. A <em>fence</em> is a tombstone that forbids bases and subtotals with one horizon.
 *
 * <pre>
 * rest of the key  3, horizon (u64)
 * </pre>
 * Only periods that have ended are fenced, so a fenced base has no addition from after the deletion.
 */
public final class Fences {
    private static final int TYPE = 3;

    private Fences() {}

    /** Returns the keys of the fences that accompany the deletion of some parts. */
    public static List<Bytes> keys(String name, List<Part> deleted, long nowMillis) {
        return deleted.stream()
                .flatMap(part -> Stream.ofNullable(Share.read(part)))
                .flatMap(share -> Stream.of(share.closeMillis(), share.endMillis()))
                .filter(end -> end <= nowMillis)
                .distinct()
                .map(end -> Bytes.of(key(name, end)))
                .toList();
    }

    static byte[] key(String name, long horizonMillis) {
        byte[] rest = new RecordWriter().u8(TYPE).u64(horizonMillis).toArray();
        return PartKey.of(ValueKind.COUNTER, name, rest);
    }

    /** Returns the fence that forbids a horizon, or null. */
    static @Nullable Entry find(AgentContext local, String name, long horizonMillis) {
        byte[] key = key(name, horizonMillis);
        Entry entry = local.state().get(Scope.SWARM, key, local.tools().hasher());
        return entry != null && entry.isTombstone() ? entry : null;
    }

    /** Returns whether an entry of a counter is a fence, a live base or a live subtotal. */
    public static boolean isFenceOrBase(Part part) {
        return new RecordReader(part.element()).u8() == (part.entry().isTombstone() ? TYPE : Base.TYPE)
                || Share.isSubtotal(part);
    }

    /** Returns the horizon of a base or a subtotal, or 0. */
    private static long horizonMillis(Part part) {
        Share subtotal = Share.isSubtotal(part) ? Share.read(part) : null;
        Base base = Base.read(part);
        return subtotal != null ? subtotal.closeMillis() : base == null ? 0 : base.horizonMillis();
    }

    /**
     * Deletes the fenced bases and subtotals of a counter, and returns whether any is left.
     *
     * @param ownOnly whether to leave those for which this agent wrote neither the base nor the fence
     */
    public static boolean enforce(AgentContext local, Parts parts, String name, boolean ownOnly) {
        boolean left = false;
        for (Part part : parts.all(ValueKind.COUNTER, name)) {
            long horizonMillis = horizonMillis(part);
            Entry fence = horizonMillis == 0 ? null : find(local, name, horizonMillis);
            if (fence == null) {
                continue;
            }
            if (ownOnly && fence.owner() != local.id() && part.entry().owner() != local.id()) {
                left = true;
            } else {
                local.writeAcknowledged(Bytes.of(part.entry().keyBytes()), null, Scope.SWARM);
            }
        }
        return left;
    }
}
