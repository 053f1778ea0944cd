package io.murmur.sidecar.feature.admin;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.WrappedKey;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ordered keys that every agent of a swarm should have. The plan carries each new key encrypted under an older one.
 *
 * @param retired the numbers of keys no longer in use, most recent first
 */
record KeyPlan(List<Item> items, List<Integer> retired) {
    /** A rotation needs two keys, and a third if another rotation starts before it finishes. */
    static final int KEYS_MAX = 4;

    private static final int RETIRED_MAX = 16;
    private static final byte FORMAT = 1;

    /**
     * One key of the plan.
     *
     * @param wrapped the key, encrypted under another; empty if agents must already have it in their key files
     */
    record Item(int number, Bytes wrapped) {
        @Nullable
        String open(Keyring ring) {
            String key = WrappedKey.unwrap(ring, wrapped.toArray());
            return key == null || Keyring.keyId(key) != number ? null : key;
        }

        private boolean isSealedUnder(List<Integer> numbers) {
            return wrapped.length() > 0 && numbers.contains(WrappedKey.wrappingKeyId(wrapped.toArray()));
        }
    }

    /**
     * Returns the successor of a plan.
     *
     * @param numbers the key numbers, primary first
     * @param before the previous plan, or null if there is none
     */
    static KeyPlan of(List<Integer> numbers, @Nullable KeyPlan before) {
        List<Item> previous = before == null ? List.of() : before.items;
        List<Integer> known = before == null ? List.of() : before.known();
        List<Item> items = numbers.stream()
                .map(number -> previous.stream()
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

    /** Returns this plan with a key appended. */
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
     * Applies this plan to an agent's keyring. Returns the keyring unchanged if it has a key unknown to the plan, which
     * means that an operator has edited the key file since, or if the agent cannot obtain the plan's primary key.
     */
    Keyring applyTo(Keyring ring) {
        if (!known().containsAll(ring.keyIds())) {
            return ring;
        }
        Keyring all = ring;
        for (Item item : items) {
            String key = all.keyIds().contains(item.number) ? null : item.open(ring);
            all = key == null ? all : all.plus(key);
        }
        return all.keyIds().contains(items.getFirst().number) ? all.only(numbers()) : ring;
    }

    /** Returns the planned keys that a keyring lacks; none if an operator has edited the key file since. */
    List<Integer> lacking(Keyring ring) {
        return known().containsAll(ring.keyIds())
                ? numbers().stream()
                        .filter(number -> !ring.keyIds().contains(number))
                        .toList()
                : List.of();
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

    /** Decodes a plan, or returns null if it is malformed. */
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
            boolean valid = !items.isEmpty() && items.size() <= KEYS_MAX && !in.hasRemaining();
            return valid ? new KeyPlan(List.copyOf(items), List.copyOf(retired)) : null;
        } catch (BufferUnderflowException e) {
            return null;
        }
    }
}
