package io.murmur.protocol.host;

import io.murmur.protocol.roster.Member;
import org.jspecify.annotations.Nullable;

/** What a gossip round would otherwise allocate or compute again. One instance is reused for all agents of a thread. */
public final class RoundScratch {
    private static final int SIZES = 64;

    private final @Nullable Member[] contacts = new Member[Spread.FANOUT_MAX];
    /** A direct-mapped cache by the number of peers. */
    private final @Nullable Spread[] spreads = new Spread[SIZES];

    /** Returns room for the peers of the current round. */
    public @Nullable Member[] contacts() {
        return contacts;
    }

    /**
     * Returns the parameters of dissemination.
     *
     * @param fanout the configured fanout, or 0 for automatic
     * @param peers the number of live peers; at least 1
     * @param loss the observed fraction of digests without a response, 0..1
     */
    public Spread spread(int fanout, int peers, double loss) {
        int wanted = Spread.contacts(fanout, peers, loss);
        int slot = (peers + wanted) & (SIZES - 1);
        Spread spread = spreads[slot];
        if (spread == null || spread.peers() != peers || spread.contacts() != wanted) {
            spread = new Spread(wanted, peers);
            spreads[slot] = spread;
        }
        return spread;
    }
}
