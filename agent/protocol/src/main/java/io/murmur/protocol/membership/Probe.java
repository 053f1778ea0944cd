package io.murmur.protocol.membership;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import org.jspecify.annotations.Nullable;

/** A probe in flight. */
final class Probe {
    final int sequence;
    final Member target;
    final long startNanos;
    /** The agent that requested this probe, or null if it is local. The result goes there, with its sequence number. */
    final @Nullable Address requester;

    final int requesterSequence;
    /** The number of relays used; 0 during the direct probe. */
    int relays;
    /** The number of relays that responded with a nack. */
    int nacks;

    boolean relaying;

    @Nullable
    Probe next;

    Probe(int sequence, Member target, long startNanos, @Nullable Address requester, int requesterSequence) {
        this.sequence = sequence;
        this.target = target;
        this.startNanos = startNanos;
        this.requester = requester;
        this.requesterSequence = requesterSequence;
    }
}
