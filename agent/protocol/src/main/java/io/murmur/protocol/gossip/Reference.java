package io.murmur.protocol.gossip;

import io.murmur.protocol.gossip.ContentFetch.Source;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.State;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** What an agent knows of one large value that its entries refer to. */
final class Reference {
    final Hash content;

    /** The positions of the entries. Some may have been overwritten since. */
    final SequencedSet<Hash> keys = new LinkedHashSet<>(2);

    /** The agent that passed the entry on. Null if the entry was written here, or restored. */
    @Nullable
    Address upstream;

    /** The agent that has asked this one to store the value. */
    @Nullable
    Source holder;

    /** Stands in for the entry of a value that is being uploaded, which its writer has yet to write. */
    @Nullable
    Entry expected;

    /** When that upload was last requested, or made progress. */
    long expectedNanos;

    /** When a peer last requested a part of the value. */
    long servedNanos = Long.MIN_VALUE / 2;

    /** Whether this agent wrote the value, and has sent it to nobody. */
    boolean unsent;

    /** The number of consecutive eager fetches that have failed. */
    int failures;

    /** When a fetch last failed, for any purpose. */
    long failedNanos = Long.MIN_VALUE / 2;

    Reference(Hash content) {
        this.content = content;
    }

    /** Returns the entry at a position if it refers to this value, or null. */
    @Nullable
    Entry at(Hash key, State state) {
        Entry entry = state.get(key);
        return entry != null
                        && entry.kind() == Kind.REFERENCE
                        && entry.reference().equals(content)
                ? entry
                : null;
    }
}
