package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Trie;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a state that govern the swarm. They may exceed the capacity and the room, so that applications cannot block a
 * revocation, a change of keys or the notice of a departure by filling it.
 *
 * @param bytes their total size
 */
public record Reserve(Trie<Entry> trie, long bytes) {
    /** The flag of an expiry record whose entry governs the swarm. The record must fit wherever that entry does. */
    public static final int EXPIRY_FLAG = 4;

    /** What they may take beyond the room, as a fraction of the limits. */
    public static final double SHARE = 1 / 8.0;

    static final Reserve EMPTY = new Reserve(Trie.empty(), 0);

    private static final String EXPIRY_RECORD = OwnedName.RESERVED + "ends/";

    /** The prefixes of the names that also precede all other entries, because an operator waits for them. */
    private static final List<String> URGENT = Stream.of(
                    "revocation/",
                    "keyring",
                    "keys",
                    "capacity",
                    "authority",
                    "epoch/",
                    "passport",
                    "carried-passport/",
                    "issuer",
                    "known-issuer/",
                    "retired/",
                    "delegation/",
                    "join-token/",
                    "enrolled/")
            .map(name -> OwnedName.RESERVED + name)
            .toList();

    /** The prefixes of their owned names. */
    private static final List<String> NAMES = Stream.concat(
                    URGENT.stream(), Stream.of("tags", "presence", "gone/").map(name -> OwnedName.RESERVED + name))
            .toList();

    /** Returns whether the entry of a key bypasses back-pressure and every queue. */
    public static boolean isUrgent(byte[] key) {
        OwnedName owned = OwnedName.read(key);
        return owned != null
                && owned.isReserved()
                && hasPrefix(new String(owned.name(), StandardCharsets.ISO_8859_1), URGENT);
    }

    /** A loop, because this runs for every owned entry that is sent. */
    private static boolean hasPrefix(String name, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Like {@link #isUrgent(byte[])}. */
    public static boolean isUrgent(Entry entry) {
        return entry.isOwned() && isUrgent(entry.keyBytes());
    }

    /** Returns whether an entry governs the swarm. */
    public static boolean covers(Entry entry) {
        OwnedName owned = entry.isOwned() ? OwnedName.read(entry.keyBytes()) : null;
        if (owned == null || entry.scope() == Scope.AGENT) {
            return false;
        }
        String name = new String(owned.name(), StandardCharsets.ISO_8859_1);
        if (name.startsWith(EXPIRY_RECORD)) {
            byte[] value = entry.value();
            return value.length > 1 && (value[1] & EXPIRY_FLAG) != 0;
        }
        return hasPrefix(name, NAMES);
    }

    /** Returns the reserve of a state in which one entry replaces another. Null stands for no entry. */
    Reserve replace(@Nullable Entry before, @Nullable Entry after) {
        Reserve rest = before == null || trie.get(before.key()) == null
                ? this
                : new Reserve(trie.update(List.of(), List.of(before.key())), bytes - before.accountedLength());
        return after != null && covers(after)
                ? new Reserve(rest.trie.put(after), rest.bytes + after.accountedLength())
                : rest;
    }
}
