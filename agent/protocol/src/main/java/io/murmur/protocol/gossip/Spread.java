package io.murmur.protocol.gossip;

/**
 * Derives the fanout, hop limits and retransmission rounds from the swarm size.
 *
 * <p>With push-pull to k peers, the number of informed agents initially grows by a factor of 2k+1 per round, so most of
 * n agents are informed after log_{2k+1} n rounds. With push alone it grows by k+1, and the last agents need another ln
 * n / k rounds (Karp et al. 2000, §2).
 *
 * @param contacts the number of peers per round
 * @param peers the number of live peers; at least 1
 */
record Spread(int contacts, int peers) {
    /** The automatic fanout without loss. */
    private static final int BASE = 3;
    /** With up to this many peers, a writer pushes directly to all of them. */
    private static final int DIRECT_MAX = 12;
    /** The safety margin added to the expected hops and rounds. */
    private static final int MARGIN = 2;

    /**
     * @param fanout the configured fanout, or 0 for automatic
     * @param peers the number of live peers; at least 1
     * @param loss the observed fraction of digests without a response, 0..1
     */
    static Spread of(int fanout, int peers, double loss) {
        return new Spread(Math.min(fanout > 0 ? fanout : tuned(peers, loss), peers), peers);
    }

    private static int tuned(int peers, double loss) {
        return peers <= DIRECT_MAX ? peers : (int) Math.ceil(BASE / Math.max(0.5, 1 - loss) - 0.25);
    }

    /**
     * Returns the fanout after {@code missed} peers failed to respond in the previous round. Each is replaced, up to
     * twice the fanout, so that loss costs datagrams rather than rounds.
     */
    int contactsAfter(int missed) {
        return Math.min(contacts + Math.min(missed, contacts), Math.min(peers, GossipSettings.FANOUT_MAX));
    }

    /**
     * Returns the hop count below which an entry is pushed, because few peers have it yet. Beyond it, it is offered.
     */
    int hopsInline() {
        return direct() ? 1 : Math.max(1, (int) Math.round(logSize() / Math.log(2 * contacts + 1)) - 1);
    }

    /** Returns the hop count at which forwarding stops. Most agents have the entry by then; digests find the rest. */
    int hops() {
        return direct() ? 1 : (int) Math.ceil(logSize() / Math.log(contacts + 1)) + MARGIN;
    }

    /** Returns the number of rounds in which an agent sends each rumour. */
    int rounds() {
        return direct() ? 1 : (int) Math.ceil(logSize() / contacts) + MARGIN;
    }

    /**
     * Returns whether to forward an entry with this hop count. Repaired entries are forwarded: rumours missed some
     * agents.
     */
    boolean forwards(int travelled) {
        return !direct() && (travelled < hops() || travelled == Gossip.HOPS_UNKNOWN);
    }

    /** Returns whether a writer pushes directly to every peer. */
    boolean direct() {
        return contacts == peers;
    }

    private double logSize() {
        return Math.log(peers + 1.0);
    }
}
