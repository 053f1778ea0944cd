package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Batches the responses to one datagram into as few datagrams as possible. Opening any other datagram flushes it. One instance is reused for all datagrams of a thread.
 */
public final class Reply {
    private @Nullable AgentContext responder;
    private @Nullable Endpoint requester;
    private Scope reach = Scope.GROUP;
    private @Nullable DatagramWriter open;
    private boolean exhausted;
    private boolean throttled;
    private boolean urgent;

    /**
     * Resets this reply for the next incoming datagram.
     *
     * @param sharedReach the narrowest scope shared with the sender: {@link Scope#GROUP} within a group, otherwise
     *     {@link Scope#SWARM}
     */
    public Reply reset(AgentContext local, Endpoint to, Scope sharedReach) {
        responder = local;
        requester = to;
        reach = sharedReach;
        open = null;
        exhausted = false;
        throttled = false;
        urgent = false;
        return this;
    }

    private AgentContext local() {
        return Objects.requireNonNull(responder, "no reply in progress");
    }

    public Address to() {
        return requester().address();
    }

    private Endpoint requester() {
        return Objects.requireNonNull(requester, "no reply in progress");
    }

    /**
     * Returns the narrowest scope shared with the sender. Entries of a narrower scope are neither sent nor accepted.
     */
    public Scope reach() {
        return reach;
    }

    /** Adds a message. It is dropped if it does not fit in an empty datagram, or if the send budget is exhausted. */
    public void add(Message message) {
        DatagramWriter datagram = datagram();
        if (!datagram.write(message)) {
            flush();
            datagram().write(message);
        }
    }

    /** Adds messages that must share a datagram. */
    public void addTogether(List<Message> messages) {
        if (messages.size() > 1) {
            flush();
        }
        messages.forEach(this::add);
    }

    /** Starts a new datagram unless the open one has room for this many bytes. */
    public void reserve(int bytes) {
        if (datagram().remaining() < bytes) {
            flush();
        }
    }

    /** Adds the response to a digest. Most datagrams contain nothing else, so this avoids allocating a message. */
    public void compared(int exchange, boolean same) {
        if (!datagram().compared(exchange, same)) {
            flush();
            datagram().compared(exchange, same);
        }
    }

    /**
     * Adds the response to a ping.
     *
     * @param priority whether its datagram may use the budget reserved for urgent messages
     */
    public void ack(int sequence, boolean priority) {
        if (!datagram().ack(sequence)) {
            flush();
            datagram().ack(sequence);
        }
        urgent |= priority;
    }

    /** Adds an extension message, whose body the caller writes. See {@link DatagramWriter#extension(int)}. */
    public @Nullable ByteBuffer extension(int length) {
        ByteBuffer body = datagram().extension(length);
        if (body == null) {
            flush();
            body = datagram().extension(length);
        }
        return body;
    }

    /** Adds a message, and marks its datagram as urgent. */
    public void addUrgent(Message message) {
        add(message);
        urgent = true;
    }

    /** Adds an entry. Returns false if it does not fit in a datagram with its context, or if the payload budget is exhausted. */
    public boolean push(int hops, Entry entry, @Nullable CreationContext context) {
        if (!acceptsEntries()
                || DatagramWriter.pushBytes(entry, context) >= datagram().capacity()) {
            return false;
        }
        Entry record = local().expiryRecord(entry);
        if (datagram().push(hops, entry, record, context)) {
            return true;
        }
        flush();
        return acceptsEntries() && datagram().push(hops, entry, record, context);
    }

    /**
     * Returns whether the payload budget allows more entries, fragments or chunks. If not, {@link #flush} reports it.
     */
    public boolean acceptsEntries() {
        boolean carries = datagram().acceptsEntries();
        throttled |= !carries;
        return carries;
    }

    /** Returns whether the send budget ran out during this reply. */
    public boolean exhausted() {
        return exhausted;
    }

    boolean isOpen() {
        return open != null;
    }

    /** Sends the open datagram, if it has any messages. */
    public void flush() {
        DatagramWriter datagram = open;
        open = null;
        if (datagram != null && datagram.filled()) {
            exhausted |= !(urgent ? local().sendUrgent(requester(), datagram) : local().send(requester(), datagram));
        }
        urgent = false;
        if (throttled) {
            throttled = false;
            local().observe(new Event.Throttled());
        }
    }

    private DatagramWriter datagram() {
        DatagramWriter datagram = open;
        if (datagram == null) {
            datagram = local().open(requester(), reach);
            open = datagram;
        }
        return datagram;
    }
}
