package io.murmur.protocol.call;

import io.murmur.protocol.call.CallMessage.About;
import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.call.CallMessage.Close;
import io.murmur.protocol.call.CallMessage.Fragment;
import io.murmur.protocol.call.CallMessage.Poll;
import io.murmur.protocol.call.CallMessage.Want;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One attempt of a call: its exchange with one callee, from the request until the callee has dropped it. */
final class Attempt {
    private static final long POLL_NANOS = CallContext.SECOND;

    /**
     * Half a minute, whatever the roster says: a callee that was only paused still runs the call. Silence is counted in
     * polls and not in time, so that this agent's own pause does not end a call.
     */
    private static final int POLLS_MAX = 60;

    /** For a call that can go to another agent. */
    private static final int POLLS_MAX_IF_MOVABLE = 16;

    private static final int POLLS_MAX_IF_DEAD = 2;

    /** In a tree, a member that has left may only have changed its group. */
    private static final int POLLS_MAX_IF_LEFT = 6;

    /** An attempt passes through these in order. Only a stream returns, from STALLED to RUNNING. */
    private enum State {
        /** Waits for a session, or sends the request. The call has certainly not started. */
        SENDING,
        /** The callee may have the whole request. */
        RUNNING,
        /** The host has a window of unread parts, so the next segment is not requested. */
        STALLED,
        /** Has its outcome, and waits only for the callee to drop the call. */
        CLOSING
    }

    final OpenCall call;
    final Callee callee;
    final Link link;

    /** The Opens that the callee had missed before this attempt. They do not count, because it may be back. */
    final int missedBefore;

    private final CallContext context;

    /** Null until the request is sent. */
    private @Nullable CallId id;

    /** As the link was when the request was sent. */
    private boolean extended;

    Bytes request = Bytes.NONE;
    boolean isDelivered;
    private @Nullable BodyReceiver response;

    private State state = State.SENDING;

    /** The cost of the parts that the host has not consumed. */
    private int unread;

    private long sentNanos;
    private long wantedNanos;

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
        return state != State.SENDING;
    }

    /** Returns whether a refusal would have arrived by now. */
    boolean isAccepted() {
        return mayRun() && context.local.nowNanos() - sentNanos >= context.retryNanos();
    }

    boolean isIn(long session) {
        return id != null && id.session() == session;
    }

    /** Sends the start of the request in the link's session. It is never sent in another. */
    void send() {
        assert id == null && state == State.SENDING : "a request is sent twice, or after its outcome";
        link.waiting.remove(this);
        extended = link.extended;
        if (!extended && call.hasPrincipal()) {
            end(
                    CallOutcome.NOT_SERVED,
                    Bytes.utf8("its release cannot tell a worker the calling team; upgrade it"),
                    false);
            return;
        }
        int slot = link.occupy(this);
        if (slot < 0) {
            end(CallOutcome.BUSY, Bytes.NONE, false);
            return;
        }
        CallId sent = new CallId(link.session, slot, context.nextNumber(), call.streams ? 1 : 0);
        id = sent;
        request = call.encode(callee, extended);
        sendRequest(new Want(sent, false, 0, BodyReceiver.UNASKED));
        pollAfter(context.retryNanos());
    }

    private void sendRequest(Want want) {
        wantedNanos = context.local.nowNanos();
        if (request.length() == 0 && state == State.RUNNING) {
            end(CallOutcome.UNKNOWN, Bytes.utf8("it asked for a request that was dropped for lack of memory"), true);
        } else if (context.sendFragments(link.peer, want, request) && state == State.SENDING) {
            state = State.RUNNING;
            sentNanos = context.local.nowNanos();
        }
    }

    void receive(About message) {
        if (!message.id().equals(id)) {
            return;
        }
        if (message instanceof Close) {
            onLost();
        } else if (state == State.STALLED && unanswered > 0 && context.evicts(unread)) {
            end(CallOutcome.CANCELLED, Bytes.utf8(CallContext.UNREAD), true);
        } else if (state != State.CLOSING) {
            unanswered = 0;
            pollAfter(message instanceof Want ? context.retryNanos() : POLL_NANOS);
            if (message instanceof Want want) {
                sendRequest(want);
            } else if (message instanceof Fragment fragment && state != State.STALLED) {
                onFragment(fragment);
            }
            // A callee responds with Poll even while it lacks fragments, but then wants them at least every 8 delays.
            isDelivered = mayRun() && context.local.nowNanos() - wantedNanos >= 10 * context.retryNanos();
        }
    }

    private void onFragment(Fragment fragment) {
        boolean single = fragment.total() == fragment.bytes().length();
        // This agent's own responses are counted already, and could otherwise wait for each other's room.
        int more = callee.id() == context.local.id() ? 0 : fragment.total();
        if (!single && response == null && context.hasRoom(more, false)) {
            response = new BodyReceiver(context, link.peer, fragment);
        }
        Bytes whole = single ? fragment.bytes() : response == null ? null : response.accept(fragment);
        if (whole != null && whole.first() == PendingParts.MORE && fragment.id().streams()) {
            onSegment(PendingParts.read(whole));
        } else if (whole != null) {
            onResponse(whole);
        }
    }

    private void onResponse(Bytes whole) {
        RecordReader from = new RecordReader(whole);
        int code = from.u8();
        Bytes note = extended ? from.sized(CallMetadata.NOTE_BYTES_MAX) : Bytes.NONE;
        Bytes body = from.bytes(from.remaining());
        CallOutcome[] outcomes = CallOutcome.values();
        CallOutcome outcome = from.isComplete() && code < outcomes.length && outcomes[code].isResponse()
                ? outcomes[code]
                : CallOutcome.UNKNOWN;
        if (!outcome.isNotStarted()) {
            context.local.host().onCallNote(callee.id(), note);
        }
        // The callee drops a short response with the slot's next request, or after some time.
        end(outcome, body, whole.length() > Long.bitCount(BodyReceiver.UNASKED) * CallMessage.FRAGMENT_BYTES);
    }

    private void onSegment(@Nullable List<StreamPart> parts) {
        if (parts == null) {
            end(CallOutcome.UNKNOWN, Bytes.NONE, true);
            return;
        }
        dropTransfers();
        state = State.STALLED;
        int cost = 0;
        for (StreamPart part : parts) {
            cost += part.cost();
        }
        unread += cost;
        context.hold(cost, true);
        call.onParts(parts);
        consume(0);
    }

    /** Frees a part of the window, and asks for the next segment if there is room. That acknowledges the last one. */
    void consume(int cost) {
        int freed = Math.clamp(cost, 0, unread);
        unread -= freed;
        context.hold(-freed, true);
        if (state == State.STALLED && unread < PendingParts.WINDOW && id != null) {
            state = State.RUNNING;
            id = id.next();
            context.send(link.peer, new Poll(id, true));
            pollAfter(context.retryNanos());
        }
    }

    private void dropTransfers() {
        request = Bytes.NONE;
        if (response != null) {
            response.close();
            response = null;
        }
    }

    /** Ends the attempt because the callee is gone, or no longer knows the call. */
    void onLost() {
        end(mayRun() ? CallOutcome.UNKNOWN : CallOutcome.UNREACHABLE, Bytes.NONE, false);
    }

    /** @param notifies whether to send Close, until the callee acknowledges it */
    void end(CallOutcome outcome, Bytes body, boolean notifies) {
        boolean ended = state == State.CLOSING;
        state = State.CLOSING;
        link.waiting.remove(this);
        dropTransfers();
        consume(unread);
        if (id != null && notifies) {
            unanswered = 0;
            poll(id);
        } else if (id != null) {
            link.release(id.slot());
        }
        if (!ended) {
            link.onOutcome(call.workers(callee), outcome);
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
        return mayRun() && state != State.CLOSING && !call.mayLeave(callee) ? POLLS_MAX : pollsUntilGone();
    }

    /** Returns whether this attempt only waits in case its callee returns. */
    boolean isCalleeGone() {
        return mayRun() && unanswered >= pollsUntilGone();
    }

    private int pollsUntilGone() {
        Status status = context.status(callee.id());
        if (status == Status.DEAD) {
            return POLLS_MAX_IF_DEAD;
        }
        return state == State.CLOSING || status == Status.LEFT ? POLLS_MAX_IF_LEFT : POLLS_MAX_IF_MOVABLE;
    }

    private void poll(CallId sent) {
        unanswered++;
        context.send(
                link.peer,
                switch (state) {
                    case SENDING, RUNNING -> new Poll(sent, true);
                    case STALLED -> new Want(sent, true, 0, 0);
                    case CLOSING -> new Close(sent, true);
                });
        pollAfter(Math.max(context.retryNanos(), unanswered > 1 ? POLL_NANOS / 2 : 0));
    }

    private void pollAfter(long nanos) {
        pollNanos = context.local.nowNanos() + nanos;
        context.wakeAround(pollNanos);
    }
}
