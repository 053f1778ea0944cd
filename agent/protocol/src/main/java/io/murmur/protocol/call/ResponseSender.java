package io.murmur.protocol.call;

import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.call.CallMessage.Want;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * The response of one call, at its callee. A stream goes out as numbered segments, each with the parts that have
 * accumulated meanwhile. Only one is in transit, and it is kept until the caller asks for the next, so parts arrive in
 * order and once. Any other response is a single segment.
 */
final class ResponseSender {
    private final CallContext context;
    private final Session session;
    private final long hostId;

    /** Has the number of the segment that the caller waits for. */
    private CallId id;

    private @Nullable Bytes segment;
    private @Nullable PendingParts parts;

    /** The segment with the outcome, while it waits behind others. */
    private @Nullable Bytes last;

    private boolean hasRun;
    private int owedCredit;
    private int heldBytes;

    ResponseSender(CallContext context, Session session, CallId id, long hostId) {
        this.context = context;
        this.session = session;
        this.id = id;
        this.hostId = hostId;
    }

    /** Returns whether this is more than a refusal. */
    boolean hasRun() {
        return hasRun;
    }

    /** Returns whether these bytes would make a joined response too long. */
    boolean overflowsWith(Bytes more) {
        return !id.streams() && parts != null && parts.length() + more.length() > CallRequest.BODY_BYTES_MAX;
    }

    /** Short bodies always fit, so that stalled streams end no others. */
    boolean hasRoomFor(Bytes more) {
        int joined = id.streams() || parts == null ? 0 : parts.length();
        return joined + more.length() < CallMessage.FRAGMENT_BYTES || context.hasRoom(more.length(), false);
    }

    void add(StreamPart part) {
        hasRun = true;
        if (parts == null) {
            parts = new PendingParts(!id.streams());
        }
        parts.add(part);
        if (!id.streams()) {
            credit(part.cost());
        }
        advance();
    }

    @SuppressWarnings("EnumOrdinal") // the wire code
    void finish(CallOutcome reported, Bytes body) {
        CallOutcome outcome = hasRun && reported.isNotStarted() ? CallOutcome.FAILED : reported;
        hasRun = !outcome.isNotStarted();
        RecordWriter response = new RecordWriter().u8(outcome.ordinal());
        if (session.extended) {
            response.sized(hasRun ? context.local.host().callNote(session.peer.id()) : Bytes.NONE);
        }
        if (!id.streams() && parts != null) {
            response.bytes(outcome == CallOutcome.OK ? parts.toBytes() : Bytes.NONE);
            parts = null;
        }
        last = response.bytes(body).toBytes();
        advance();
    }

    /** Handles the caller's request for a segment. Returns false if there is nothing to send yet. */
    boolean send(Want want) {
        if (segment != null && segment.first() == PendingParts.MORE && want.id().equals(id.next())) {
            id = want.id();
            segment = null;
            advance();
        } else if (want.id().equals(id)) {
            if (segment == null || want.bits() == 0) {
                return false;
            }
            var _ = context.sendFragments(session.peer, want, segment);
        }
        return true;
    }

    /** An empty Want shows that the caller has the segment, and a stalled reader. Returns whether parts were lost. */
    boolean shedIfStalled(Want want) {
        if (want.bits() != 0 || !want.id().equals(id) || segment == null || segment.first() != PendingParts.MORE) {
            return false;
        }
        segment = segment.part(0, 1);
        advance();
        parts = context.evicts(heldBytes) ? null : parts;
        return context.evicts(heldBytes);
    }

    private void advance() {
        if (segment == null) {
            if (id.streams() && parts != null) {
                segment = parts.toBytes();
                credit(parts.cost);
                parts = null;
            } else {
                segment = last;
                last = null;
            }
            var _ = send(new Want(id, true, 0, BodyReceiver.UNASKED));
        }
        hold((segment == null ? 0 : segment.length())
                + (parts == null ? 0 : parts.length())
                + (last == null ? 0 : last.length()));
    }

    private void credit(int cost) {
        owedCredit += cost;
        if (owedCredit >= PendingParts.WINDOW / 2) {
            context.local.observe(new CallEvent.Credit(hostId, owedCredit));
            owedCredit = 0;
        }
    }

    private void hold(int bytes) {
        context.hold(bytes - heldBytes, id.streams());
        heldBytes = bytes;
    }

    void close() {
        hold(0);
    }
}
