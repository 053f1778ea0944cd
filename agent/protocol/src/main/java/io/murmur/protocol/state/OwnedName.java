package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A name and the agents that may write it. Its {@link #key} is an {@link OwnedKey} for one writer, and a
 * {@link SharedKey} for several. The same name with different writers is a different key.
 */
public final class OwnedName {
    /** The maximum number of writers. */
    public static final int WRITERS_MAX = SharedKey.WRITERS_MAX;

    /** The prefix of names that are reserved for the agents' own use. */
    public static final String RESERVED = "murmur/";

    private final List<Writer> writers;
    private final byte[] name;

    private OwnedName(List<Writer> writers, byte[] name) {
        this.writers = writers;
        this.name = name;
    }

    /**
     * Creates an owned name.
     *
     * @param writers 1 to {@value #WRITERS_MAX} agents, in any order
     * @param name if empty, {@link #key} returns the common prefix of all keys of these writers
     * @throws IllegalArgumentException if the number of writers is out of range
     */
    public static OwnedName of(Collection<Writer> writers, byte[] name) {
        List<Writer> ordered = writers.stream().distinct().sorted().toList();
        if (ordered.isEmpty() || ordered.size() > WRITERS_MAX) {
            throw new IllegalArgumentException("invalid number of writers: " + ordered.size());
        }
        return new OwnedName(ordered, name.clone());
    }

    /** Parses a key. Returns null if the key does not restrict its writers. */
    public static @Nullable OwnedName read(byte[] key) {
        if (OwnedKey.isOwned(key)) {
            return new OwnedName(List.of(OwnedKey.writer(key)), OwnedKey.name(key));
        }
        return SharedKey.isShared(key, 0, key.length)
                ? new OwnedName(SharedKey.writers(key), SharedKey.name(key))
                : null;
    }

    /**
     * Returns whether the agent with this public key hash may write a key. Stronger than {@link Entry#isAuthorised},
     * which checks only the id.
     */
    public static boolean admits(byte[] key, Hash identity) {
        OwnedName owned = read(key);
        return owned == null || owned.writers.contains(Writer.of(identity));
    }

    /** Returns whether a key restricts its writers. */
    static boolean isOwned(byte[] bytes, int offset, int length) {
        return OwnedKey.isOwned(bytes, offset, length) || SharedKey.isShared(bytes, offset, length);
    }

    /** Returns whether the agent with this id may write a key. */
    static boolean admits(byte[] bytes, int offset, int length, long id) {
        if (OwnedKey.isOwned(bytes, offset, length)) {
            return OwnedKey.owner(bytes, offset) == id;
        }
        return !SharedKey.isShared(bytes, offset, length) || SharedKey.lists(bytes, offset, id);
    }

    /** Returns the canonical key for this name and these writers. */
    public byte[] key() {
        return writers.size() == 1 ? OwnedKey.of(writers.getFirst(), name) : SharedKey.of(writers, name);
    }

    /** Returns the agents that may write the key, in ascending order. */
    public List<Writer> writers() {
        return writers;
    }

    /** Returns a copy of the name. */
    public byte[] name() {
        return name.clone();
    }

    /** Returns whether an entry has a name that applications cannot write, such as a vote or an expiry record. */
    public static boolean isInternal(Entry entry) {
        OwnedName name = entry.isOwned() ? read(entry.keyBytes()) : null;
        return name != null && name.isReserved();
    }

    /** Returns whether the name is reserved, and so not available to applications. */
    public boolean isReserved() {
        byte[] prefix = RESERVED.getBytes(StandardCharsets.UTF_8);
        return name.length >= prefix.length && Arrays.equals(name, 0, prefix.length, prefix, 0, prefix.length);
    }
}
