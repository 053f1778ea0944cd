package io.murmur.sim.audit;

import io.murmur.protocol.state.Entry;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** What has happened to one entry. Sets contain agents' indices. */
final class Copies {
    final Entry entry;

    /** The agent that wrote it, or -1. */
    final int author;

    /** Whether its version was further from true time than clocks may drift. */
    final boolean skewed;

    final BitSet holders = new BitSet();

    /** The agents that have had it on their present disk. */
    final BitSet disks = new BitSet();

    /** Those of them that first had it in the last round. */
    final BitSet arrived = new BitSet();

    /** The agents that have ever had it. */
    final BitSet reached = new BitSet();

    final BitSet savedBy = new BitSet();

    /** The agents that have replaced it with a newer entry, on their present disk. */
    final BitSet replacedBy = new BitSet();

    /** The newest tombstone above this value. */
    @Nullable
    Copies deletion;

    /** For how long agents have stayed in sync with each other without its deletion, in milliseconds. */
    long apartMillis;

    /** Why this value may outlast its deletion, or this tombstone may be collected before it has spread. */
    @Nullable
    Limit excuse;

    Copies(Entry entry, int author, boolean skewed) {
        this.entry = entry;
        this.author = author;
        this.skewed = skewed;
    }

    /** Returns whether only its author has ever had it. */
    boolean isUnshared() {
        return author >= 0 && reached.cardinality() == 1 && reached.get(author);
    }

    /** Notes another entry of its key, which may delete it. */
    void meet(Copies other) {
        if (!entry.isTombstone()
                && other.entry.isTombstone()
                && other.entry.supersedes(entry)
                && (deletion == null || deletion.skewed || (!other.skewed && other.entry.supersedes(deletion.entry)))) {
            deletion = other;
        }
    }
}
