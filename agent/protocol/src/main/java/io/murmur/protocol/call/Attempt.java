package io.murmur.protocol.call;

import io.murmur.protocol.call.CallMessage.About;
import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.call.CallMessage.Close;
import io.murmur.protocol.call.CallMessage.Part;
import io.murmur.protocol.call.CallMessage.Poll;
import io.murmur.protocol.call.CallMessage.Want;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/** One attempt of a call: its exchange with one callee, from the request until the callee has dropped it. */
final class Attempt {
    private static final long POLL_NANOS = CallContext.SECOND;

    /** Silence is counted in polls and not in time, so that this agent's own pause does not end a call. */
    private static final int POLLS_MAX = 16;

    private static final int POLLS_MAX_IF_DEAD = 2;

    /** In a tree, a member that has left may only have changed its group. */
    private static final int POLLS_MAX_IF_LEFT = 6;

    final OpenCall call;
    final Callee callee;
    final Link link;

    /** The Opens that the callee had missed before this attempt. They do not count, because it may be back. */
    final int missedBefore;

    private final CallContext context;

    /** Null until the request is sent. */
    private @Nullable CallId id;

    private Bytes request = Bytes.NONE;
    private @Nullable Inflow response;

    /** Whether the callee may have the whole request. */
    private boolean mayRun;

    /** Whether the attempt has its outcome, and waits only for the callee to drop the call. */
    private boolean closing;

    private int unanswered;
    private long pollNanos;

    Attempt(CallContext context, OpenCall call, Callee callee, Link link) {
        this.context = context;
        this.call = call;
        this.callee = callee;
        this.link = link;
        this.missedBefore = link.unanswered;
    }

    boolean mayRun() {
        return mayRun;
    }

    boolean isIn(long session) {
        return id != null && id.session() == session;
    }

    /** Sends the start of the request in the link's session. It is never sent in another. */
    void send() {
        assert id == null && !closing : "a request is sent twice, or after its outcome";
        link.waiting.remove(this);
        int slot = link.occupy(this);
        if (slot < 0) {
            end(CallOutcome.BUSY, Bytes.NONE, false);
            return;
        }
        CallId sent = new CallId(link.session, slot, context.nextNumber());
        id = sent;
        request = call.encode(callee);
        mayRun = context.sendParts(link.peer, new Want(sent, false, 0, Inflow.UNASKED), request);
        pollAfter(context.retryNanos());
    }

    void receive(About message) {
        if (!message.id().equals(id)) {
            return;
        }
        if (message instanceof Close) {
            onLost();
        } else if (!closing) {
            unanswered = 0;
            pollAfter(message instanceof Want ? context.retryNanos() : POLL_NANOS);
            if (message instanceof Want want) {
                mayRun |= context.sendParts(link.peer, want, request);
            } else if (message instanceof Part part) {
                onPart(part);
            }
        }
    }

    private void onPart(Part part) {
        boolean single = part.total() == part.bytes().length();
        if (!single && response == null && context.hasRoom(part.total(), false)) {
            response = new Inflow(context, link.peer, part);
        }
        Bytes whole = single ? part.bytes() : response == null ? null : response.accept(part);
        if (whole != null) {
            CallOutcome[] outcomes = CallOutcome.values();
            boolean valid = whole.first() < outcomes.length && outcomes[whole.first()].isResponse();
            // The callee drops a short response with the slot's next request, or after some time.
            boolean isLong = whole.length() > Long.bitCount(Inflow.UNASKED) * CallMessage.PART_BYTES;
            end(valid ? outcomes[whole.first()] : CallOutcome.UNKNOWN, whole.part(1, whole.length() - 1), isLong);
        }
    }

    /** Ends the attempt because the callee is gone, or no longer knows the call. */
    void onLost() {
        end(mayRun ? CallOutcome.UNKNOWN : CallOutcome.UNREACHABLE, Bytes.NONE, false);
    }

    /** @param notifies whether to send Close, until the callee acknowledges it */
    void end(CallOutcome outcome, Bytes body, boolean notifies) {
        boolean ended = closing;
        closing = true;
        request = Bytes.NONE;
        link.waiting.remove(this);
        if (response != null) {
            response.close();
            response = null;
        }
        if (id != null && notifies) {
            unanswered = 0;
            poll(id);
        } else if (id != null) {
            link.release(id.slot());
        }
        if (!ended) {
            call.onAttemptEnded(callee, outcome, body);
        }
    }

    void tick(long nowNanos) {
        if (id == null || nowNanos < pollNanos) {
            context.wakeAround(pollNanos);
        } else if (unanswered >= pollsMax()) {
            onLost();
        } else {
            if (unanswered > 0) {
                link.onSilent();
            }
            poll(id);
        }
    }

    private int pollsMax() {
        Status status = context.status(callee.id());
        if (status == Status.DEAD) {
            return POLLS_MAX_IF_DEAD;
        }
        return closing || status == Status.LEFT ? POLLS_MAX_IF_LEFT : POLLS_MAX;
    }

    private void poll(CallId sent) {
        unanswered++;
        context.send(link.peer, closing ? new Close(sent, true) : new Poll(sent, true));
        pollAfter(Math.max(context.retryNanos(), unanswered > 1 ? POLL_NANOS / 2 : 0));
    }

    private void pollAfter(long nanos) {
        pollNanos = context.local.nowNanos() + nanos;
        context.wakeAround(pollNanos);
    }
}
