package io.murmur.hierarchical.tree.wire;

import io.murmur.hierarchical.tree.model.Loss;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.roster.Address;
import java.util.List;

/** The messages about lost groups, seats, seeds and the swarm's term. */
public sealed interface TopMessage {
    /** The number of records that fit into a datagram with any addresses. */
    int LOSSES_PAGE = 23;

    /**
     * Records that the receiver has not acknowledged.
     *
     * @param version the sender's version of the last record
     */
    record Losses(long version, List<Loss> losses) implements TopMessage {
        public Losses {
            losses = List.copyOf(losses);
        }
    }

    /** Acknowledges all records up to a version. */
    record LossesAck(long version) implements TopMessage {}

    /** Announces that all members of a group or unit have left gracefully. */
    record GroupLeave(long group) implements TopMessage {}

    /** Asks an agent below a unit to take, or to keep, a seat in the unit's election. */
    record SeatOffer(int level, long unit) implements TopMessage {}

    /** The response to a {@link SeatOffer}. */
    record SeatResponse(long unit, boolean accepted) implements TopMessage {}

    /** A term that the sender has known, and that the swarm's leader does not cover. */
    record TermFloor(SwarmTerm term) implements TopMessage {}

    /** One of the sender's seeds, at which the leader of its tree may find another tree. */
    record SeedHint(Address seed) implements TopMessage {}
}
