package io.murmur.hierarchical.keys;

import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ordered keys that every agent of a swarm should have. The plan carries each new key encrypted under an older one.
 * A <em>ring</em> is the list of an agent's key numbers, primary first.
 *
 * @param retired the numbers of keys no longer in use, most recent first
 */
public record KeyPlan(List<Item> items, List<Integer> retired) {
    /** The name of the owned entry in which an agent publishes its last plan. */
    public static final String NAME = OwnedName.RESERVED + "keyring";

    /** A rotation needs two keys, and a third if another rotation starts before it finishes. */
    public static final int KEYS_MAX = 4;

    static final int RETIRED_MAX = 16;
    private static final byte FORMAT = 1;

    /**
     * One key of the plan.
     *
     * @param wrapped the number of another key (u16), then this key encrypted under it; empty if agents must already
     *     have this key in their key files
     */
    public record Item(int number, Bytes wrapped) {
        public boolean isWrappedUnder(List<Integer> keys) {
            return wrapped.length() >= Short.BYTES && keys.contains(wrapped.at(0) << Byte.SIZE | wrapped.at(1));
        }
    }

    /** Orders the entries of plans. Agents follow the first. */
    public static <E> Comparator<E> newestFirst(ToLongFunction<E> version, ToLongFunction<E> owner) {
        return Comparator.comparingLong(version)
                .thenComparing(owner::applyAsLong, Long::compareUnsigned)
                .reversed();
    }

    public List<Integer> numbers() {
        return items.stream().map(Item::number).toList();
    }

    /** Returns the planned keys and the retired ones. */
    public List<Integer> known() {
        return Stream.concat(numbers().stream(), retired.stream()).toList();
    }

    /**
     * Returns the ring that an agent must change to. It stays as it is if it has a key unknown to the plan, which an
     * operator or a concurrent plan has added, or if the agent cannot obtain the plan's primary key.
     *
     * @param opens whether the agent can decrypt a key that it lacks
     */
    public List<Integer> applyTo(List<Integer> ring, Predicate<Item> opens) {
        if (!known().containsAll(ring)) {
            return ring;
        }
        List<Integer> next = items.stream()
                .filter(item -> ring.contains(item.number) || opens.test(item))
                .map(Item::number)
                .distinct()
                .toList();
        return next.contains(items.getFirst().number) ? next : ring;
    }

    /** Returns the planned keys that a ring lacks; none if it has a key unknown to the plan. */
    public List<Integer> lacking(List<Integer> ring) {
        return known().containsAll(ring)
                ? numbers().stream().filter(number -> !ring.contains(number)).toList()
                : List.of();
    }

    public Bytes encode() {
        RecordWriter to = new RecordWriter().u8(FORMAT).u8(items.size());
        items.forEach(item -> to.u16(item.number).u8(item.wrapped.length()).bytes(item.wrapped));
        to.u8(retired.size());
        retired.forEach(to::u16);
        return to.toBytes();
    }

    /** Decodes a plan, or returns null if it is malformed. */
    public static @Nullable KeyPlan read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            if (in.get() != FORMAT) {
                return null;
            }
            List<Item> items = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                int number = in.getShort() & 0xFFFF;
                byte[] wrapped = new byte[in.get() & 0xFF];
                in.get(wrapped);
                items.add(new Item(number, Bytes.of(wrapped)));
            }
            List<Integer> retired = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                retired.add(in.getShort() & 0xFFFF);
            }
            boolean valid = !items.isEmpty() && items.size() <= KEYS_MAX && !in.hasRemaining();
            return valid ? new KeyPlan(List.copyOf(items), List.copyOf(retired)) : null;
        } catch (BufferUnderflowException e) {
            return null;
        }
    }
}
