package io.murmur.sidecar.admin;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.security.WrappedKey;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that all agents of a swarm are to have, in their order. An agent that lacks a new key finds it in the plan, sealed
 * under an older one.
 *
 * @param retired the numbers of keys that were in service before, the last ones first
 */
record KeyPlan(List<Item> items, List<Integer> retired) {
    /** The most keys at a time. A change needs two, and a third if it is changed again before all is done. */
    static final int KEYS_MAX = 4;

    private static final int RETIRED_MAX = 16;
    private static final byte FORMAT = 1;

    /**
     * One key of the plan.
     *
     * @param wrapped the key, sealed under another one; empty if the agents have it from their files
     */
    record Item(int number, Bytes wrapped) {
        @Nullable
        String open(Keyring ring) {
            String key = WrappedKey.open(ring, wrapped.toArray());
            return key == null || Keyring.number(key) != number ? null : key;
        }

        private boolean isSealedUnder(List<Integer> numbers) {
            return wrapped.length() > 0 && numbers.contains(WrappedKey.sealedUnder(wrapped.toArray()));
        }
    }

    /**
     * Plans keys after an earlier plan.
     *
     * @param numbers of the keys in their order
     * @param before null if there is none
     */
    static KeyPlan of(List<Integer> numbers, @Nullable KeyPlan before) {
        List<Item> told = before == null ? List.of() : before.items;
        List<Integer> known = before == null ? List.of() : before.known();
        List<Item> items = numbers.stream()
                .map(number -> told.stream()
                        .filter(item -> item.number == number && item.isSealedUnder(numbers))
                        .findFirst()
                        .orElse(new Item(number, Bytes.NONE)))
                .toList();
        List<Integer> retired = known.stream()
                .filter(number -> !numbers.contains(number))
                .limit(RETIRED_MAX)
                .toList();
        return new KeyPlan(items, retired);
    }

    /** Returns the plan with one more key, the last. */
    KeyPlan plus(Item item) {
        return new KeyPlan(Stream.concat(items.stream(), Stream.of(item)).toList(), retired);
    }

    List<Integer> numbers() {
        return items.stream().map(Item::number).toList();
    }

    List<Integer> known() {
        return Stream.concat(numbers().stream(), retired.stream()).toList();
    }

    /**
     * Returns the keys of an agent after this plan. If the agent has a key that the plan does not know, somebody has changed its
     * file since, and the file counts. If the agent cannot have the first key of the plan, it keeps what it has.
     */
    Keyring follow(Keyring ring) {
        if (!known().containsAll(ring.numbers())) {
            return ring;
        }
        Keyring all = ring;
        for (Item item : items) {
            String key = all.numbers().contains(item.number) ? null : item.open(ring);
            all = key == null ? all : all.plus(key);
        }
        return all.numbers().contains(items.getFirst().number) ? all.only(numbers()) : ring;
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(3 + KEYS_MAX * (3 + WrappedKey.BYTES) + 2 * RETIRED_MAX);
        out.put(FORMAT).put((byte) items.size());
        for (Item item : items) {
            out.putShort((short) item.number).put((byte) item.wrapped.length()).put(item.wrapped.toArray());
        }
        out.put((byte) retired.size());
        retired.forEach(number -> out.putShort((short) (int) number));
        byte[] bytes = new byte[out.position()];
        out.flip().get(bytes);
        return bytes;
    }

    /** Reads a plan. Returns null for anything else. */
    static @Nullable KeyPlan read(byte[] bytes) {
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
            boolean good = !items.isEmpty() && items.size() <= KEYS_MAX && !in.hasRemaining();
            return good ? new KeyPlan(List.copyOf(items), List.copyOf(retired)) : null;
        } catch (BufferUnderflowException e) {
            return null;
        }
    }
}
