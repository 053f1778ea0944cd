package io.murmur.voting.voter;

import java.util.BitSet;

/** Tracks the voters that this one recently heard from, for the report in its proposals. */
final class RecentVoters {
    private final int self;

    /** Heard since the last decision. */
    private BitSet since = new BitSet();

    /** Heard between the last two decisions. */
    private BitSet before = new BitSet();

    RecentVoters(int self) {
        this.self = self;
    }

    void heard(int voter) {
        since.set(voter);
    }

    void decided() {
        before = since;
        since = new BitSet();
    }

    /**
     * Returns the voters heard since the last decision but one, including this one; empty if it heard none before the
     * last decision.
     */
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
