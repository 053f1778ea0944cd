package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Signed;
import java.util.List;

/** What a liar makes of the messages that it owes another voter by the rules. */
interface Deceit {
    /** The most messages that a lie adds: about as many as fit a datagram. */
    int MORE_MAX = 9;

    /** Returns what the liar sends in place of some messages. Nothing is sent if that is empty. */
    List<Signed> told(int other, List<Signed> truth);

    /** Takes what the liar hears from another voter. */
    default void overhear(Signed message) {
        // most lies need nothing of it
    }
}
