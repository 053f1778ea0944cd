package io.murmur.protocol.gossip;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramWriter;
import org.jspecify.annotations.Nullable;

/** An entry that is still being gossiped; a node of the linked list in {@link RumourQueue}. */
final class Rumour {
    final Entry entry;
    final short hops;
    byte roundsSent;

    @Nullable
    Rumour next;

    Rumour(Entry entry, int hops) {
        this.entry = entry;
        this.hops = (short) hops;
    }

    /**
     * Appends the rumour to a datagram. It is pushed on its first round if few agents can have it yet and the datagram
     * accepts it; otherwise it is offered. Returns false if it does not fit.
     */
    boolean appendTo(DatagramWriter datagram, int hopsInline, @Nullable CreationContext context) {
        boolean inline = roundsSent == 0
                && hops < hopsInline
                && datagram.acceptsEntries()
                && DatagramWriter.pushBytes(entry, context) < datagram.capacity();
        return inline
                ? datagram.push(hops + 1, entry, context)
                : datagram.offer(entry.key().prefix(), entry.version(), entry.owner());
    }
}
