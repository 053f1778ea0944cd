package io.murmur.protocol.membership;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import org.jspecify.annotations.Nullable;

/** A probe in flight. */
final class Probe {
    /** The bit in which the sequence number of the retry differs, so that the first ping's round trip is known. */
    static final int RETRY = 1;

    /** The sequence number of a request whose sender has reached the target itself, and awaits no result. */
    static final int REFERRAL = 0;

    private static final long[] NO_RELAYS = {};

    final int sequence;
    final Member target;
    /** A copy, because reading the member again would cost a cache miss in a large simulation. */
    final long targetId;

    final long startNanos;
    /** Null if this probe is the agent's own. */
    @Nullable
    Request request;
    /** The check that this probe belongs to, or null. */
    @Nullable
    Check check;
    /** The ids of the relays; empty during the direct probe. */
    long[] relays = NO_RELAYS;
    /** One bit for each relay that responded with a nack. */
    private long nacked;

    boolean retried;

    /** How often the timeout was restarted, because this agent itself was late. */
    byte postponements;
    /** Whether the send budget prevented a ping. */
    boolean throttled;

    /** The next in the list of probes in flight. */
    @Nullable
    Probe next;

    /** A peer's request for an indirect probe. The result goes to its address, with its sequence number. */
    record Request(long peer, Address address, int sequence) {}

    Probe(int sequence, Member target, long startNanos) {
        this.sequence = sequence;
        this.target = target;
        this.targetId = target.id();
        this.startNanos = startNanos;
    }

    /** Returns the index of a relay, or -1 if the member is not one. */
    int relayIndex(long id) {
        for (int i = 0; i < relays.length; i++) {
            if (relays[i] == id) {
                return i;
            }
        }
        return -1;
    }

    void onNack(long sender) {
        int index = relayIndex(sender);
        nacked |= index < 0 ? 0 : 1L << index;
    }

    int nacks() {
        return Long.bitCount(nacked);
    }
}
