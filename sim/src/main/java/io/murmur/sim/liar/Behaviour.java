package io.murmur.sim.liar;

/** What a Byzantine member does. With any behaviour, it responds to probes and heartbeats. */
public enum Behaviour {
    /** Adds one random forgery to each datagram. Expectations still apply to such a member. */
    TAMPERING,
    /** Sends nothing about entries, and ignores gathers and lookups. */
    SILENT,
    /** Withholds entries, but claims to be in sync with each peer and acknowledges multicast jobs. */
    HIDING,
    /** Reports others as suspect, dead, gone or moved, and reports the failure of every probe that it relays. */
    ACCUSING,
    /** Sends expensive requests to one agent, and offers entries that it never delivers. */
    FLOODING,
    /** Shows the same false watermark, and accuses the same member, as its accomplices. Serves false histories. */
    COLLUDING,
    /** Poses as the duplicate of other agents, and sends datagrams under their ids. */
    IMPERSONATING,
    /** Claims terms and leadership, and sends orders and reports without having the role. */
    USURPING,
    /** Announces members that do not exist. */
    INVENTING,
    /** Sends altered copies of requests and responses, such as those of gathers and lookups, to other agents. */
    REPLAYING,
    /** Forges entries; also impersonates, usurps, invents and replays. */
    FORGING,
    /** Hides and, in a census, withholds, forges or relays ballots and sums. */
    RIGGING,
    /** As {@link #RIGGING}, but its own requests show its true root, so gossip backs off once all have an entry. */
    RIGGING_QUIETLY,
    /** As a relay, drops datagrams or falsifies their source. As a witness, reports false addresses and dials none back. */
    MISROUTING,
    /** Everything but {@link #TAMPERING}, {@link #SILENT} and {@link #RIGGING_QUIETLY}, which the others exceed. */
    ALL;

    /** Returns whether this behaviour is, or comprises, another. */
    boolean includes(Behaviour other) {
        return switch (this) {
            case ALL -> other != TAMPERING && other != SILENT && other != RIGGING_QUIETLY;
            case FORGING ->
                other == this
                        || other == IMPERSONATING
                        || other == USURPING
                        || other == INVENTING
                        || other == REPLAYING;
            case RIGGING -> other == this || other == HIDING;
            case RIGGING_QUIETLY -> other == this || RIGGING.includes(other);
            default -> other == this;
        };
    }

    /** Returns whether a member with this behaviour is excluded from expectations and writes. */
    public boolean isDishonest() {
        return this != TAMPERING;
    }
}
