package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramWriter;
import org.jspecify.annotations.Nullable;

/**
 * The rumours that one round sends: the oldest ones that fit in a bounded number of datagrams.
 *
 * @param first the head of the rumour list
 * @param count the number of rumours to send
 */
record RumourBatch(@Nullable Rumour first, int count) {
    /** The message capacity that every datagram has, in bytes. */
    private static final int CAPACITY = 1_000;

    private static final RumourBatch NONE = new RumourBatch(null, 0);
    private static final int OFFER_BYTES = 25;
    /** The overhead of a push message, in bytes. */
    private static final int PUSH_BYTES = 4;

    /**
     * Returns the oldest rumours that fit in {@code datagrams}. Deferred seals are not counted: one signature covers
     * more entries in a larger batch, which saves more than the extra datagrams cost.
     */
    static RumourBatch of(RumourQueue rumours, int datagrams, AgentContext local) {
        if (rumours.isEmpty()) {
            return NONE;
        }
        int remaining = datagrams * CAPACITY;
        int count = 0;
        for (Rumour rumour = rumours.head(); rumour != null; rumour = rumour.next) {
            int bytes = PUSH_BYTES
                    + rumour.entry.knownLength()
                    + (local.context(rumour.entry) == null ? 0 : CreationContext.BYTES);
            remaining -= rumour.roundsSent == 0 && bytes < CAPACITY ? bytes : OFFER_BYTES;
            if (remaining < 0 && count > 0) {
                break;
            }
            count++;
        }
        return new RumourBatch(rumours.head(), count);
    }

    /**
     * Sends the batch to a peer, together with any messages already in the datagram.
     *
     * @param open the first datagram
     * @param hopsInline the hop count below which entries are pushed rather than offered
     */
    void send(Address to, DatagramWriter open, int hopsInline, AgentContext local) {
        DatagramWriter datagram = open;
        Rumour rumour = first;
        for (int i = 0; i < count && rumour != null; i++, rumour = rumour.next) {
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
