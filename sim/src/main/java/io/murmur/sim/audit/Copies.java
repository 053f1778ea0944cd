package io.murmur.sim.audit;

import io.murmur.protocol.state.Entry;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** What has happened to one write, under its first version or a later one. Sets contain agents' indices. */
final class Copies {
    final Entry entry;

    /** The agent that wrote it, or -1. */
    final int author;

    /** The true time at which it was written. */
    final long millis;

    /** What its client was acknowledged; null unless the workload wrote it. */
    final ClientLog.@Nullable Write write;

    /** Whether its version was further from true time than clocks may drift. */
    final boolean skewed;

    final BitSet holders = new BitSet();

    /** The agents that have had it on their present disk. */
    final BitSet disks = new BitSet();

    /** Those of them that first had it in the last round. */
    final BitSet arrived = new BitSet();

    /** The agents that have ever had it. */
    final BitSet reached = new BitSet();

    /** The agents that have ever saved it to their disk. */
    final BitSet synced = new BitSet();

    final BitSet savedBy = new BitSet();

    /** The agents that have replaced it with a newer entry, on their present disk. */
    final BitSet replacedBy = new BitSet();

    /** Where the bytes of a large value are. */
    ValueLog.@Nullable Value value;

    /** The newest tombstone or expiring value above this value. */
    @Nullable
    Copies deletion;

    /** When it first reached an agent that had not been away since it was written, or never. */
    long witnessedMillis = Long.MAX_VALUE;

    /** For how long agents have run together with it and without its deletion, in milliseconds. */
    long apartMillis;

    /** Whether its author could since receive datagrams from an agent that would accept it. */
    boolean mayBeShared;

    /** Why this value may outlast its deletion, or this tombstone may be collected before it has spread. */
    @Nullable
    Limit excuse;

    Copies(Entry entry, int author, long millis, ClientLog.@Nullable Write write, boolean skewed) {
        this.millis = millis;
        this.write = write;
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
                && (other.entry.isTombstone()
                        || (other.write != null && other.write.lifetime().expires()))
                && other.entry.supersedes(entry)
                && (deletion == null || deletion.skewed || (!other.skewed && other.entry.supersedes(deletion.entry)))) {
            deletion = other;
        }
    }
}
