package io.murmur.protocol.state;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Trie;
import org.jspecify.annotations.Nullable;

/**
 * The lazily computed root hashes of a state. A state that is replaced first is never hashed. The trie is released once
 * they are computed, so that a {@link Lineage} does not retain old tries. Thread-safe.
 */
final class Root {
    private final long watermark;
    /** The trie, or the hashes once computed. Both are safely published through final fields, so the race is benign. */
    private Object content;

    /** The root of the state, and the hash of the half that all groups share. */
    private static final class Hashes {
        private final Hash root;
        private final Hash half;
        private @Nullable Hash swarm;

        Hashes(Hash root, Hash half) {
            this.root = root;
            this.half = half;
        }

        Hash swarm(Hasher hasher) {
            Hash known = swarm;
            if (known == null) {
                known = hasher.swarmRoot(half);
                swarm = known;
            }
            return known;
        }
    }

    Root(Trie<Entry> trie, long watermark) {
        this.content = trie;
        this.watermark = watermark;
    }

    /** Returns the root of the entire state, or for {@link Scope#SWARM} the swarm root. */
    Hash get(Scope reach, Hasher hasher) {
        Object now = content;
        if (now instanceof Trie<?> trie) {
            Hash root = hasher.root(trie.hash(hasher), watermark);
            now = new Hashes(root, trie.hashAt(1, Scope.SWARM.half(), hasher));
            content = now;
        }
        Hashes hashes = (Hashes) now;
        return reach == Scope.SWARM ? hashes.swarm(hasher) : hashes.root;
    }

    /** Returns whether the hashes have been computed. */
    boolean isKnown() {
        return content instanceof Hashes;
    }

    /** Returns the root of the entire state if it has been computed, otherwise null. */
    @Nullable
    Hash known() {
        return content instanceof Hashes hashes ? hashes.root : null;
    }
}
