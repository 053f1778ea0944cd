package io.murmur.protocol.sync;

/** Up to when an agent has its peers' entries. The package lists the transitions. */
public enum SyncState {
    /** It has started without a history, and has yet to continue a peer's or find that the swarm is new. */
    NEW,
    /** It has every entry, except those in flight. Only in this state does its history reach the present. */
    CURRENT,
    /** It has every entry up to the end of its history, and has yet to match a peer that kept running. */
    RETURNING,
    /** It has refused a peer's entry for lack of room, so it knows that it lacks some. It may rejoin meanwhile. */
    INCOMPLETE,
    /** Its peers have collected tombstones that it lacks, so it withholds its old values until they confirm them. */
    REJOINING;

    boolean mayBecome(SyncState next) {
        return switch (this) {
            case NEW -> next != NEW && next != RETURNING;
            case CURRENT, RETURNING, REJOINING -> next != NEW && next != this;
            // An incomplete agent that has room again still lacks the refused entries, so it is not yet current.
            case INCOMPLETE -> next == RETURNING || next == REJOINING;
        };
    }
}
