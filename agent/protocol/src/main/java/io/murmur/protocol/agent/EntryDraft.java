package io.murmur.protocol.agent;

import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;

/**
 * An application write that has no version yet.
 *
 * @param lifetime when it expires; only entries of {@link Scope#GROUP} and {@link Scope#SWARM} can expire
 */
public record EntryDraft(Bytes key, Content content, Scope scope, Lifetime lifetime) {
    /** A value, a reference to a large value, or a deletion. */
    public sealed interface Content {}

    /** A value that is stored inline. */
    public record Value(Bytes bytes) implements Content {}

    /** A reference to a value that is too large to store inline. */
    public record LargeValue(Hash hash, long length) implements Content {}

    /** A deletion of the key. */
    public record Deletion() implements Content {}

    public EntryDraft {
        if (lifetime.expires() && (scope == Scope.AGENT || content instanceof Deletion)) {
            throw new IllegalArgumentException("deletions and agent-scoped entries cannot expire");
        }
    }

    /** Creates a draft that never expires. */
    public EntryDraft(Bytes key, Content content, Scope scope) {
        this(key, content, scope, Lifetime.FOREVER);
    }

    /** Returns the unsealed entry. */
    Entry at(Origin origin, Hasher hasher) {
        byte[] name = key.toArray();
        return switch (content) {
            case Value(Bytes bytes) -> Entry.put(origin, name, bytes.toArray(), hasher);
            case LargeValue(Hash hash, long length) -> Entry.reference(origin, name, hash, length, hasher);
            case Deletion() -> Entry.tombstone(origin, name, hasher);
        };
    }
}
