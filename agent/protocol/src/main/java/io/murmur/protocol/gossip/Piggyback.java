package io.murmur.protocol.gossip;

import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.DatagramWriter;

/** What gossip needs of the membership protocol, whose updates it piggybacks. */
public interface Piggyback {
    /** Appends pending updates, using at most {@code bytesMax} bytes. */
    void fill(DatagramWriter datagram, int bytesMax);

    /** Returns whether any update has not been sent yet. */
    boolean fresh();

    /** Returns whether any update needs another round. */
    boolean hot();

    /** Returns how long the updates must wait before they warrant a round of their own. */
    long delayNanos();

    /** Called after each round, with the number of peers that it contacted. */
    void onRoundSent(int contacts);

    /** Asks a peer for all members, dead ones included, at a limited rate. */
    void requestRoster(long peer, Reply reply);

    /** Returns how long a dead member is remembered. */
    long forgetNanos();
}
