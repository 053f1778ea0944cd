package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramWriter;

/** The rumours that one round sends: the oldest ones that fit in a bounded number of datagrams. */
final class RumourBatch {
    /** The message capacity that every datagram has, in bytes. */
    private static final int CAPACITY = 1_000;

    private static final int OFFER_BYTES = 25;
    /** The overhead of a push message, in bytes. */
    private static final int PUSH_BYTES = 4;

    private RumourBatch() {}

    /**
     * Returns how many rumours fit in {@code datagrams}. A fresh one counts in full even if it is only offered, because
     * the peer will request it. Deferred seals are not counted: one signature covers
     * more entries in a larger batch, which saves more than the extra datagrams cost.
     */
    static int size(RumourQueue rumours, int datagrams, AgentContext local) {
        int remaining = datagrams * CAPACITY;
        int count = 0;
        for (Rumour rumour = rumours.head(); rumour != null; rumour = rumour.next) {
            int bytes = PUSH_BYTES
                    + rumour.entry.knownLength()
                    + (local.context(rumour.entry) == null ? 0 : CreationContext.BYTES);
            remaining -= rumour.roundsSent == 0 ? bytes : OFFER_BYTES;
            if (remaining < 0 && count > 0) {
                break;
            }
            count++;
        }
        return count;
    }

    /**
     * Sends the oldest {@code count} rumours to a peer, together with any messages already in the datagram.
     *
     * @param open the first datagram
     * @param hopsInline the hop count below which entries are pushed rather than offered
     */
    static void send(
            RumourQueue rumours, int count, Address to, DatagramWriter open, int hopsInline, AgentContext local) {
        DatagramWriter datagram = open;
        Rumour rumour = rumours.head();
        for (int i = 0; i < count && rumour != null; i++, rumour = rumour.next) {
            Rumour next = i + 1 < count ? rumour.next : null;
            if (next != null
                    && rumour.entry.equals(next.pushedRecord(datagram, hopsInline, local.context(next.entry)))) {
                continue; // it travels with its entry
            }
            CreationContext context = local.context(rumour.entry);
            if (rumour.appendTo(datagram, hopsInline, context)) {
                continue;
            }
            if (!local.send(to, datagram)) {
                return;
            }
            datagram = local.open(to);
            rumour.appendTo(datagram, hopsInline, context);
        }
        if (datagram.filled()) {
            local.send(to, datagram);
        }
    }
}
