package io.murmur.hierarchical.voting.voter;

import java.util.BitSet;

/** The voters that one of them heard of late. It tells them when it proposes a block. */
final class RecentVoters {
    private final int self;

    /** Those since the last block was decided. */
    private BitSet since = new BitSet();

    /** Those while the voters agreed on that block. */
    private BitSet before = new BitSet();

    /** @param self the number of the voter that listens */
    RecentVoters(int self) {
        this.self = self;
    }

    /** Takes the news that a voter said something. */
    void heard(int voter) {
        since.set(voter);
    }

    /** Takes the news that a block is decided. */
    void decided() {
        before = since;
        since = new BitSet();
    }

    /** Returns them; none if there was no agreement in which this voter could hear the others. */
    BitSet all() {
        BitSet all = new BitSet();
        if (!before.isEmpty()) {
            all.or(before);
            all.or(since);
            all.set(self);
        }
        return all;
    }
}
