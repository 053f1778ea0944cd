package io.murmur.protocol.host;

/**
 * Derives the fanout, hop limits and retransmission rounds from the swarm size.
 *
 * <p>With push-pull to k peers, the number of informed agents initially grows by a factor of 2k+1 per round, so most of
 * n agents are informed after log_{2k+1} n rounds. With push alone it grows by k+1, and the last agents need another ln
 * n / k rounds (Karp et al. 2000, §2).
 */
public final class Spread {
    /** The maximum number of peers per round. */
    public static final int FANOUT_MAX = 31;
    /** The hop count of an entry received by repair. */
    public static final int HOPS_UNKNOWN = 255;

    /** The automatic fanout without loss. */
    private static final int BASE = 3;
    /** With up to this many peers, a writer pushes directly to all of them. */
    private static final int DIRECT_MAX = 12;
    /** The safety margin added to the expected hops and rounds. */
    private static final int MARGIN = 2;

    private final int contacts;
    private final int peers;
    private final int hopsInline;
    private final int hops;
    private final int rounds;

    Spread(int contacts, int peers) {
        this.contacts = contacts;
        this.peers = peers;
        boolean direct = contacts == peers;
        double logSize = Math.log(peers + 1.0);
        hopsInline = direct ? 1 : Math.max(1, (int) Math.round(logSize / Math.log(2 * contacts + 1)) - 1);
        hops = direct ? 1 : (int) Math.ceil(logSize / Math.log(contacts + 1)) + MARGIN;
        rounds = direct ? 1 : (int) Math.ceil(logSize / contacts) + MARGIN;
    }

    /** Returns the number of peers per round. See {@link RoundScratch#spread} for the parameters. */
    static int contacts(int fanout, int peers, double loss) {
        return Math.min(fanout > 0 ? fanout : tuned(peers, loss), peers);
    }

    private static int tuned(int peers, double loss) {
        return peers <= DIRECT_MAX ? peers : (int) Math.ceil(BASE / Math.max(0.5, 1 - loss) - 0.25);
    }

    /** Returns the number of peers per round. */
    int contacts() {
        return contacts;
    }

    int peers() {
        return peers;
    }

    /**
     * Returns the fanout after {@code missed} peers failed to respond in the previous round. Each is replaced, up to
     * twice the fanout, so that loss costs datagrams rather than rounds.
     */
    public int contactsAfter(int missed) {
        return Math.min(contacts + Math.min(missed, contacts), Math.min(peers, FANOUT_MAX));
    }

    /**
     * Returns the hop count below which an entry is pushed, because few peers have it yet. Beyond it, it is offered.
     */
    public int hopsInline() {
        return hopsInline;
    }

    /** Returns the hop count at which forwarding stops. Most agents have the entry by then; digests find the rest. */
    int hops() {
        return hops;
    }

    /** Returns the number of rounds in which an agent sends each rumour. */
    public int rounds() {
        return rounds;
    }

    /**
     * Returns whether to forward an entry with this hop count. Repaired entries are forwarded: rumours missed some
     * agents.
     */
    public boolean forwards(int travelled) {
        return !direct() && (travelled < hops || travelled == HOPS_UNKNOWN);
    }

    /** Returns whether a writer pushes directly to every peer. */
    public boolean direct() {
        return contacts == peers;
    }
}
