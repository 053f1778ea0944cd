package io.murmur.hierarchical.tree.wire;

import io.murmur.hierarchical.tree.model.Job;

/** A multicast message. */
public sealed interface SpreadMessage {
    /**
     * Instructs the receiver to forward the entries of this datagram to the part of a unit that the job specifies. A
     * receiver that is a node of one of the unit's groups also covers its share of that group.
     *
     * @param number chosen by the sender, and echoed in the acknowledgement
     * @param copy which of the copies for the receiver's group this is, 0..copies-1
     * @param copies how many nodes of the receiver's group get a copy; 0 if the receiver covers no group
     */
    record Carry(int number, Job job, int copy, int copies) implements SpreadMessage {
        /** The maximum number of copies for one group. */
        public static final int COPIES_MAX = 255;
    }

    /** Acknowledges receipt of a {@link Carry}. */
    record CarryAck(int number) implements SpreadMessage {}
}
