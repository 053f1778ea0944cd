package io.murmur.protocol.call;

import io.murmur.protocol.call.CallContext.Peer;
import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.roster.Address;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A callee's record of one caller: the latest call in each slot. */
final class Session {
    /** What a slot is counted as against the memory of calls. */
    static final int SLOT_BYTES = 128;

    /** Its address can change, as when the caller gets another relay. */
    Peer peer;

    final long token;
    final long id;
    final boolean extended;
    final Map<Integer, IncomingCall> slots = new LinkedHashMap<>(2);
    long heardNanos;

    /** This agent's address when the session began. */
    final Address openedAt;

    /** When the caller may next be notified of a new address. */
    long announceNanos;

    /** One call. Its request arrives, it runs, its response is sent, and then it is closed. A stream is sent while it runs. */
    static final class IncomingCall {
        final Session session;
        final CallId id;
        final long startNanos;

        @Nullable
        BodyReceiver request;

        /** The host's id for it while it runs; otherwise 0. */
        long running;

        @Nullable
        ResponseSender response;

        long deadlineNanos = Long.MAX_VALUE;
        long heardNanos;

        IncomingCall(Session session, CallId id, long startNanos) {
            this.session = session;
            this.id = id;
            this.startNanos = startNanos;
        }

        boolean isClosed() {
            return request == null && running == 0 && response == null;
        }
    }

    Session(Peer peer, long token, long id, boolean extended, Address openedAt) {
        this.extended = extended;
        this.openedAt = openedAt;
        this.peer = peer;
        this.token = token;
        this.id = id;
    }
}
