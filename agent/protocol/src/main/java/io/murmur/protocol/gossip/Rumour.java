package io.murmur.protocol.gossip;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.ExpiryMark;
import org.jspecify.annotations.Nullable;

/** An entry that is still being gossiped; a node of the linked list in {@link RumourQueue}. */
final class Rumour {
    final Entry entry;
    /** Kept here, because the entry may be overwritten before it is sent. */
    private final @Nullable Entry expiryRecord;

    final short hops;
    byte roundsSent;

    @Nullable
    Rumour next;

    Rumour(Entry entry, @Nullable Entry expiryRecord, int hops) {
        this.entry = entry;
        this.expiryRecord = expiryRecord;
        this.hops = (short) hops;
    }

    /**
     * Appends the rumour to a datagram. It is pushed on its first round if few agents can have it yet and the datagram
     * accepts it; otherwise it is offered. Returns false if it does not fit.
     */
    boolean appendTo(DatagramWriter datagram, int hopsInline, @Nullable CreationContext context) {
        if (!isPushed(datagram, hopsInline, context)) {
            return datagram.offer(entry.key().prefix(), entry.version(), entry.owner());
        }
        Entry record = pushedRecord(datagram, hopsInline, context);
        if (record != null) {
            if (bytesWith(record, context) > datagram.remaining()) {
                return false;
            }
            datagram.push(hops + 1, record, null);
        }
        return datagram.push(hops + 1, entry, expiryRecord, context);
    }

    /** Returns the expiry record that is pushed in one datagram with the entry, or null. */
    @Nullable
    Entry pushedRecord(DatagramWriter datagram, int hopsInline, @Nullable CreationContext context) {
        boolean paired = expiryRecord != null
                && isPushed(datagram, hopsInline, context)
                && bytesWith(expiryRecord, context) < datagram.capacity();
        return paired ? expiryRecord : null;
    }

    private int bytesWith(Entry record, @Nullable CreationContext context) {
        return DatagramWriter.pushBytes(record) + DatagramWriter.pushBytes(entry, context);
    }

    private boolean isPushed(DatagramWriter datagram, int hopsInline, @Nullable CreationContext context) {
        return roundsSent == 0
                && hops < hopsInline
                && datagram.acceptsEntries()
                && DatagramWriter.pushBytes(entry, context) + (expiryRecord == null ? 0 : ExpiryMark.BYTES)
                        < datagram.capacity();
    }
}
