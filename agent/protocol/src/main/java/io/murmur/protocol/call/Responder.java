package io.murmur.protocol.call;

import io.murmur.protocol.call.CallContext.Peer;
import io.murmur.protocol.call.CallMessage.About;
import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.call.CallMessage.Close;
import io.murmur.protocol.call.CallMessage.Fragment;
import io.murmur.protocol.call.CallMessage.Opened;
import io.murmur.protocol.call.CallMessage.Poll;
import io.murmur.protocol.call.CallMessage.Reset;
import io.murmur.protocol.call.CallMessage.Want;
import io.murmur.protocol.call.Session.IncomingCall;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * The calls that this agent receives. A call runs at most once: its slot refuses a sequence number that it has seen,
 * and a session that is forgotten, as by a restart, refuses everything.
 */
final class Responder {
    private static final int SESSIONS_MAX = 4_096;

    /** A caller polls every second, and has given up before this. */
    private static final long ORPHAN_NANOS = 35 * CallContext.SECOND;

    /** A session that has been silent for this long may give way to a new caller. */
    private static final long IDLE_NANOS = 5 * CallContext.SECOND;

    /** A caller that lacks a response polls within this time. */
    private static final long LINGER_NANOS = 5 * CallContext.SECOND / 4;

    private final CallContext context;
    private final AgentContext local;
    private final Caller ownCalls;

    /** By caller, least recently opened first. */
    private final SequencedMap<Long, Session> sessions = new LinkedHashMap<>(2);

    private final Map<Long, IncomingCall> running = new HashMap<>(2);

    Responder(CallContext context, Caller ownCalls) {
        this.ownCalls = ownCalls;
        this.context = context;
        this.local = context.local;
    }

    void onOpen(Peer from, long token, boolean extended) {
        Session session = sessions.remove(from.id());
        if (session != null && session.token != token) {
            forget(session);
            session = null;
        }
        if (session == null && (sessions.size() < SESSIONS_MAX || evict())) {
            session = new Session(
                    from, token, context.secret(), extended, local.self().address());
        }
        if (session != null) {
            session.heardNanos = local.nowNanos();
            session.peer = from;
            sessions.put(from.id(), session);
        }
        context.send(from, new Opened(token, session == null ? 0 : session.id, extended));
    }

    /** Forgets the oldest session if its caller has stopped using it. Otherwise another is looked at next time. */
    private boolean evict() {
        Session oldest = Objects.requireNonNull(sessions.pollFirstEntry()).getValue();
        boolean idle = local.nowNanos() - oldest.heardNanos >= IDLE_NANOS;
        if (idle) {
            forget(oldest);
        } else {
            sessions.put(oldest.peer.id(), oldest);
        }
        return idle;
    }

    private void forget(Session session) {
        session.slots.values().forEach(this::close);
        context.hold(-(long) Session.SLOT_BYTES * session.slots.size());
    }

    void receive(Peer from, About message) {
        CallId id = message.id();
        Session session = sessions.get(from.id());
        if (session == null || session.id != id.session()) {
            context.send(from, new Reset(id.session()));
            return;
        }
        session.heardNanos = local.nowNanos();
        session.peer = from;
        IncomingCall call = session.slots.get(id.slot());
        if (call == null || id.sequence() > call.id.sequence()) {
            onNewCall(session, message);
        } else if (id.sequence() == call.id.sequence()) {
            onKnownCall(call, message);
        }
    }

    private void onNewCall(Session session, About message) {
        CallId id = message.id();
        if (message instanceof Poll) {
            context.send(session.peer, new Want(id, false, 0, BodyReceiver.UNASKED));
            return;
        }
        IncomingCall earlier = session.slots.get(id.slot());
        if (earlier != null) {
            close(earlier);
        } else if (context.hasRoom(Session.SLOT_BYTES, false)) {
            context.hold(Session.SLOT_BYTES);
        } else {
            return; // a refusal that is not remembered could be followed by a duplicate that runs
        }
        IncomingCall call = new IncomingCall(session, id, local.nowNanos() - local.lagNanos());
        session.slots.put(id.slot(), call);
        call.heardNanos = local.nowNanos();
        context.wakeAround(local.nowNanos() + CallContext.SECOND);
        if (!(message instanceof Fragment fragment)) {
            onKnownCall(call, message);
        } else if (fragment.total() == fragment.bytes().length()) {
            start(call, fragment.bytes());
        } else if (session.peer.id() == local.id() || ownCalls.makeRoom(fragment.total(), null)) {
            call.request = new BodyReceiver(context, session.peer, fragment);
            onKnownCall(call, fragment);
        } else {
            respond(call, CallOutcome.BUSY, Bytes.NONE);
        }
    }

    private void onKnownCall(IncomingCall call, About message) {
        Peer caller = call.session.peer;
        call.heardNanos = local.nowNanos();
        if (message instanceof Fragment fragment) {
            Bytes whole = call.request == null || !fragment.id().equals(call.id) ? null : call.request.accept(fragment);
            if (whole != null) {
                close(call);
                start(call, whole);
            }
        } else if (message instanceof Close || call.isClosed()) {
            close(call);
            context.send(caller, new Close(message.id(), false));
        } else {
            Want want = message instanceof Want wanted ? wanted : new Want(message.id(), true, 0, BodyReceiver.UNASKED);
            if (call.response != null && call.response.shedIfStalled(want)) {
                abort(call, CallOutcome.UNKNOWN, CallContext.UNREAD);
            }
            if (call.response == null || !call.response.send(want)) {
                context.send(caller, new Poll(message.id(), false));
            }
        }
    }

    private void start(IncomingCall call, Bytes request) {
        assert call.isClosed() : "a call runs twice";
        RecordReader from = new RecordReader(request);
        long timeoutNanos = Math.min(Integer.toUnsignedLong(from.u32()) * 1_000_000, CallRequest.TIMEOUT_NANOS_MAX);
        List<String> texts = from.list(4, next -> next.text(CallRequest.TEXT_BYTES_MAX));
        CallMetadata metadata = call.session.extended ? CallMetadata.read(from) : CallMetadata.NONE;
        Bytes note = call.session.extended ? from.sized(CallMetadata.NOTE_BYTES_MAX) : Bytes.NONE;
        Bytes body = from.bytes(Math.min(from.remaining(), CallRequest.BODY_BYTES_MAX));
        call.deadlineNanos = call.startNanos + timeoutNanos;
        if (!from.isComplete()) {
            respond(call, CallOutcome.NOT_SERVED, Bytes.NONE);
        } else if (call.deadlineNanos > local.nowNanos()) {
            Peer caller = call.session.peer;
            Member member = local.roster().find(caller.id());
            call.running = context.nextNumber();
            running.put(call.running, call);
            context.wakeAround(call.deadlineNanos);
            local.host().onCallNote(caller.id(), note);
            local.observe(new CallEvent.Received(
                    call.running,
                    caller.id(),
                    caller.address(),
                    member == null ? texts.get(0) : member.name(),
                    local.host().provesSenders() || caller.id() == local.id(),
                    texts.get(1),
                    texts.get(2),
                    texts.get(3),
                    metadata,
                    call.deadlineNanos - local.nowNanos(),
                    body));
        }
    }

    void emit(long id, StreamPart part) {
        IncomingCall call = running.get(id);
        if (call != null && admit(call, part.bytes())) {
            response(call).add(part);
        }
    }

    boolean respond(long id, CallOutcome outcome, Bytes body) {
        IncomingCall call = running.get(id);
        if (call == null || !admit(call, body)) {
            return false;
        }
        respond(call, outcome, body);
        return true;
    }

    /** Ends a call unless its response can take these bytes. */
    private boolean admit(IncomingCall call, Bytes more) {
        if (response(call).overflowsWith(more)) {
            abort(call, CallOutcome.FAILED, "the parts of the response exceed 1 MiB; call it as a stream");
        } else if (!response(call).hasRoomFor(more)) {
            abort(call, CallOutcome.UNKNOWN, "the callee has no memory left for the response");
        }
        return call.running != 0;
    }

    private void abort(IncomingCall call, CallOutcome outcome, String why) {
        if (call.running != 0) {
            local.observe(new CallEvent.Cancelled(call.running));
        }
        respond(call, outcome, Bytes.utf8(why));
    }

    private void respond(IncomingCall call, CallOutcome outcome, Bytes body) {
        response(call).finish(outcome, body);
        running.remove(call.running);
        call.running = 0;
        call.heardNanos = local.nowNanos();
    }

    private ResponseSender response(IncomingCall call) {
        if (call.response == null) {
            call.response = new ResponseSender(context, call.session, call.id, call.running);
        }
        return call.response;
    }

    boolean isDelivering() {
        return sessions.values().stream()
                .flatMap(session -> session.slots.values().stream())
                .anyMatch(call -> call.response != null
                        && call.response.hasRun()
                        && local.nowNanos() - call.heardNanos < LINGER_NANOS);
    }

    /** Drops everything of a call but its number. */
    private void close(IncomingCall call) {
        if (call.request != null) {
            call.request.close();
            call.request = null;
        }
        if (call.response != null) {
            call.response.close();
            call.response = null;
        }
        if (running.remove(call.running) != null) {
            local.observe(new CallEvent.Cancelled(call.running));
            call.running = 0;
        }
    }

    void tick(long nowNanos) {
        for (Iterator<Session> all = sessions.values().iterator(); all.hasNext(); ) {
            Session session = all.next();

            if (nowNanos - session.heardNanos >= ORPHAN_NANOS) {
                forget(session);
                all.remove();
                continue;
            }
            if (nowNanos - session.heardNanos >= LINGER_NANOS
                    && nowNanos >= session.announceNanos
                    && !session.openedAt.equals(local.self().address())) {
                // The caller may be polling the former address, and only members of this group learn the new one.
                session.announceNanos = nowNanos + CallContext.SECOND;
                context.send(session.peer, new Opened(session.token, session.id, session.extended));
            }
            for (IncomingCall call : session.slots.values()) {
                if (nowNanos >= call.deadlineNanos || nowNanos - call.heardNanos >= ORPHAN_NANOS) {
                    close(call);
                } else if (call.running != 0) {
                    context.wakeAround(Math.min(call.deadlineNanos, nowNanos + CallContext.SECOND));
                }
            }
        }
    }

    boolean isIdle() {
        return sessions.isEmpty();
    }
}
