package io.murmur.protocol.call;

import io.murmur.protocol.call.CallContext.Peer;
import io.murmur.protocol.call.CallMessage.About;
import io.murmur.protocol.call.CallMessage.Open;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Addressee;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.ByteBuffer;

/**
 * An agent's calls, in both directions, and its direct messages. Outcomes and incoming calls are reported as
 * {@link CallEvent}s, possibly before a command returns. The agent drops this object when it is idle, so a host must
 * not retain it.
 */
public final class Calls {
    /** The maximum length of a direct message. */
    public static final int MESSAGE_BYTES_MAX = 1_000;

    private final CallContext context;
    private final Caller caller;
    private final Responder responder;

    public Calls(AgentContext local) {
        context = new CallContext(local);
        caller = new Caller(context);
        responder = new Responder(context, caller);
    }

    /** Starts a call. {@code number} identifies it, and must differ from those of the other open calls. */
    public void start(long number, CallRequest request) {
        caller.start(number, request);
        flush();
    }

    /** Cancels a call, unless it has ended. */
    public void cancel(long number) {
        caller.cancel(number);
        flush();
    }

    /** Returns whether a callee has had a call for so long that it would have refused it by now. */
    public boolean isAccepted(long number) {
        Attempt attempt = caller.attemptOf(number);
        return attempt != null && attempt.isAccepted();
    }

    /** Notes that the application has read parts of this {@linkplain StreamPart#cost cost}. */
    public void consume(long number, int cost) {
        Attempt attempt = caller.attemptOf(number);
        if (attempt != null) {
            attempt.consume(cost);
        }
        flush();
    }

    /**
     * Adds a part to the response of a received call. The host must keep to {@linkplain PendingParts the window}. The next
     * {@link #flush} sends it, so that parts share datagrams.
     */
    public void emit(long id, StreamPart part) {
        if (part.bytes().length() > CallRequest.BODY_BYTES_MAX) {
            throw new IllegalArgumentException("a part has at most " + CallRequest.BODY_BYTES_MAX + " bytes");
        }
        responder.emit(id, part);
    }

    /** Returns whether a response of this length would fit now. */
    public boolean hasRoomFor(int bytes) {
        return context.hasRoom(bytes, false);
    }

    /** Returns whether a caller may still lack the response to a call that has run. */
    public boolean isDelivering() {
        return responder.isDelivering();
    }

    /**
     * Responds to a received call, after any parts. Returns false if it was cancelled, or if the response does not fit.
     *
     * @param outcome OK or FAILED if it ran, BUSY or NOT_SERVED if it certainly did not start, otherwise UNKNOWN
     */
    public boolean respond(long id, CallOutcome outcome, Bytes body) {
        if (!outcome.isResponse() || body.length() > CallRequest.BODY_BYTES_MAX) {
            throw new IllegalArgumentException("not a response: " + outcome + " with " + body.length() + " bytes");
        }
        boolean sent = responder.respond(id, outcome, body);
        flush();
        return sent;
    }

    /**
     * Sends a message in one datagram, which may be lost. It travels as a Chunk.
     *
     * @return false if the send budget is exhausted
     */
    public boolean send(long to, Address address, Bytes body) {
        if (body.length() > MESSAGE_BYTES_MAX) {
            throw new IllegalArgumentException("a message has at most " + MESSAGE_BYTES_MAX + " bytes");
        }
        if (to == context.local.id()) {
            context.local.observe(new CallEvent.Message(to, address, body));
            return true;
        }
        Bytes part = new RecordWriter().u8(0).bytes(body).toBytes(); // a Chunk cannot be empty
        return context.local.send(
                new Addressee(to, address),
                new Message.Chunk(CallMessage.name(0, to), part.length(), 0, part),
                Scope.SWARM);
    }

    // --- inputs from the agent -------------------------------------------------------------------------------------

    /** Returns whether a Fetch or Chunk with this content hash belongs to calls. */
    public static boolean owns(Hash content) {
        return content.prefix() == CallMessage.MARK;
    }

    /** Handles a message of {@link Family#CALL}. Returns false if it is malformed. */
    public boolean receive(long from, Address address, RecordReader body) {
        CallMessage message = CallMessage.read(body);
        if (message != null) {
            dispatch(new Peer(from, address), message);
        }
        return message != null;
    }

    public void receive(long from, Address address, Message.Fetch fetch) {
        ByteBuffer fields = ByteBuffer.wrap(fetch.content().toArray());
        dispatch(
                new Peer(from, address),
                new Open(
                        fields.getLong(Long.BYTES),
                        fields.getLong(2 * Long.BYTES),
                        fields.getLong(3 * Long.BYTES) != 0));
    }

    public void receive(long from, Address address, Message.Chunk chunk) {
        Bytes part = chunk.part();
        if (part.length() > 0 && chunk.content().equals(CallMessage.name(0, context.local.id()))) {
            context.local.observe(new CallEvent.Message(from, address, part.part(1, part.length() - 1)));
        }
    }

    private void dispatch(Peer from, CallMessage message) {
        if (message instanceof Open(long token, long callee, boolean extended)) {
            if (callee == context.local.id()) { // otherwise it is for an earlier agent at this address
                responder.onOpen(from, token, extended);
            }
        } else if (message instanceof About about && about.fromCaller()) {
            responder.receive(from, about);
        } else {
            caller.receive(from, message);
        }
    }

    public void fire(long turn) {
        long dueNanos = context.fire(turn);
        if (dueNanos >= 0) {
            responder.tick(dueNanos);
            caller.tick(dueNanos);
            context.receivers.forEach(receiver -> receiver.tick(dueNanos));
        }
    }

    /** Sends what the input has queued. Returns whether anything remains to be remembered. */
    public boolean flush() {
        context.flush(this::dispatch);
        boolean active = !caller.isIdle() || !responder.isIdle();
        if (active) {
            context.wakeAt(Long.MAX_VALUE);
        }
        return active;
    }
}
