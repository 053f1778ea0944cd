package io.murmur.ledger.raft;

import io.murmur.protocol.wire.Bytes;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * What a replica has promised its peers, and must still honour if its other files are damaged.
 *
 * <p>The log alone cannot distinguish a torn entry that was never acknowledged from an acknowledged one that the disk
 * has lost (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018). The mark can.
 *
 * @param votedFor the member that got the vote in {@code term}, or empty
 * @param lastTerm the term of the highest acknowledged entry
 * @param lastIndex the index of that entry
 * @param members a copy of Ratis's {@code raft-meta.conf}, which has no checksum; or empty
 */
record ReplicaMark(long term, String votedFor, long lastTerm, long lastIndex, Bytes members) {
    static final ReplicaMark EMPTY = new ReplicaMark(0, "", 0, -1, Bytes.NONE);

    /** Stands for the last entry of a log that was damaged before it had a mark. No log reaches it. */
    static final TermIndex UNKNOWN = TermIndex.valueOf(Long.MAX_VALUE, Long.MAX_VALUE);

    TermIndex last() {
        return TermIndex.valueOf(lastTerm, lastIndex);
    }

    /** Compares with an entry as Raft compares logs: by term, then by index. */
    int compareLast(TermIndex entry) {
        return lastTerm == entry.getTerm()
                ? Long.compare(lastIndex, entry.getIndex())
                : Long.compare(lastTerm, entry.getTerm());
    }

    ReplicaMark withLast(TermIndex entry) {
        return new ReplicaMark(term, votedFor, entry.getTerm(), entry.getIndex(), members);
    }

    /** Returns this mark with a vote, unless it has a later one. A vote within a term is final. */
    ReplicaMark withVote(long newTerm, String candidate) {
        boolean later = newTerm > term || (newTerm == term && votedFor.isEmpty() && !candidate.isEmpty());
        return later ? new ReplicaMark(newTerm, candidate, lastTerm, lastIndex, members) : this;
    }

    ReplicaMark withMembers(Bytes file) {
        return new ReplicaMark(term, votedFor, lastTerm, lastIndex, file);
    }
}
