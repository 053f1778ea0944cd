package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;

/**
 * How far an entry is replicated. An entry is identified by scope and key, so the same key in two scopes names two
 * independent entries.
 */
public enum Scope {
    /** The entry is not replicated. */
    AGENT(0),
    /** The entry is replicated within its writer's group. */
    GROUP(1),
    /** The entry is replicated to every agent. */
    SWARM(2);

    private final int code;

    Scope(int code) {
        this.code = code;
    }

    /** Returns the wire code. */
    int code() {
        return code;
    }

    /** Returns whether this scope is at least as wide as another. */
    public boolean reaches(Scope other) {
        return compareTo(other) >= 0;
    }

    /**
     * Returns the trie position of a key in this scope: the key's hash, with the first bit 0 for swarm scope and 1
     * otherwise. Swarm and group entries thus each occupy one half of the trie, with its own hash.
     */
    public Hash position(byte[] key, Hasher hasher) {
        return position(key, 0, key.length, hasher);
    }

    Hash position(byte[] bytes, int offset, int length, Hasher hasher) {
        return hasher.key(bytes, offset, length).withFirstBit(this != SWARM);
    }

    /** Returns whether a path lies in the part of the trie that agents with this common scope share. */
    public boolean covers(long path) {
        return this != SWARM || path >= 0;
    }

    /** Returns the one-bit path of the trie half that contains this scope. */
    public long half() {
        return this == SWARM ? 0 : Long.MIN_VALUE;
    }
}
