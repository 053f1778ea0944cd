package io.murmur.protocol.call;

import io.murmur.protocol.call.CallContext.Peer;
import io.murmur.protocol.call.CallEvent.Completed;
import io.murmur.protocol.call.CallMessage.About;
import io.murmur.protocol.call.CallMessage.Opened;
import io.murmur.protocol.call.CallMessage.Reset;
import io.murmur.protocol.wire.Bytes;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The calls that this agent makes. */
final class Caller {
    private static final int OPEN_MAX = 4_096;
    private static final int LINKS_MAX = 4_096;

    /** The Opens that a callee may miss before a call gives up on it. */
    private static final int OPENS_MAX = 15;

    private static final int OPENS_MAX_WITH_ALTERNATIVE = 2;

    final CallContext context;
    private final Map<Long, OpenCall> open = new LinkedHashMap<>(2);
    private final Map<Long, Link> links = new LinkedHashMap<>(2);

    Caller(CallContext context) {
        this.context = context;
    }

    void start(long number, CallRequest request) {
        boolean isLong = request.body().length() >= CallMessage.FRAGMENT_BYTES;
        long bytes = bytes(request);
        if (open.size() >= OPEN_MAX || !(isLong ? makeRoom(bytes, request.service()) : context.hasRoom(bytes, false))) {
            context.local.observe(new Completed(
                    number, CallOutcome.OVERLOADED, request.callees().getFirst(), Bytes.NONE, 0));
            return;
        }
        OpenCall call = new OpenCall(this, context.local, number, request);
        open.put(number, call);
        context.hold(bytes);
        context.wakeAt(call.deadlineNanos);
        call.tryNext();
    }

    /** Drops delivered requests, oldest first, until another fits. {@code service} is null for an incoming one. */
    boolean makeRoom(long bytes, @Nullable String service) {
        for (var calls = open.values().iterator(); calls.hasNext() && !context.hasRoom(bytes, true); ) {
            calls.next().yieldTo(service);
        }
        return context.hasRoom(bytes, true);
    }

    /** An attempt holds a copy of the body. */
    static long bytes(CallRequest request) {
        return 2L * request.body().length();
    }

    void cancel(long number) {
        OpenCall call = open.get(number);
        if (call != null) {
            call.abort(CallOutcome.CANCELLED);
        }
    }

    @Nullable
    Attempt attemptOf(long number) {
        OpenCall call = open.get(number);
        return call == null ? null : call.attempt;
    }

    void complete(@Nullable CallRequest request, Completed result) {
        assert open.containsKey(result.number()) : "a call has two outcomes";
        open.remove(result.number());
        context.hold(request == null ? 0 : -bytes(request));
        context.local.observe(result);
    }

    Breaker.State state(OpenCall call, Callee callee) {
        Link link = links.get(callee.id());
        return link == null ? Breaker.State.CLOSED : link.state(call.workers(callee));
    }

    /** Orders callees by open breaker, silence or lateness, a recent failure, distance, and then open calls. */
    Comparator<Callee> preference(OpenCall call) {
        return Comparator.comparing((Callee callee) -> state(call, callee) == Breaker.State.OPEN)
                .thenComparing(callee -> {
                    Link link = links.get(callee.id());
                    return link != null && link.isDoubtful();
                })
                .thenComparing(callee -> state(call, callee))
                .thenComparingInt(Callee::distance)
                .thenComparingInt(callee -> {
                    Link link = links.get(callee.id());
                    return link == null ? 0 : link.load();
                });
    }

    Attempt attempt(OpenCall call, Callee callee) {
        Link link = links.get(callee.id());
        if (link == null || (link.load() == 0 && !link.peer.address().equals(callee.address()))) {
            if (links.size() >= LINKS_MAX) {
                links.values().removeIf(idle -> idle.load() == 0);
            }
            link = new Link(context, new Peer(callee.id(), callee.address()));
            links.put(callee.id(), link);
        }
        link.onAttempt(call.workers(callee));
        return new Attempt(context, call, callee, link);
    }

    void receive(Peer from, CallMessage message) {
        Link link = links.get(from.id());
        if (link == null) {
            return;
        }
        if (message instanceof Opened(long token, long session, boolean extended) && token == link.token) {
            if (session == link.session && link.isSilent) {
                link.peer = from;
            }
            link.session = session;
            link.extended = extended;
            onHeard(link);
            if (session == 0) {
                while (!link.waiting.isEmpty()) {
                    link.waiting.getFirst().end(CallOutcome.BUSY, Bytes.NONE, false);
                }
            }
        } else if (message instanceof Reset(long session)) {
            link.session = link.session == session ? 0 : link.session;
            link.sent().stream().filter(attempt -> attempt.isIn(session)).forEach(Attempt::onLost);
        } else if (message instanceof About about) {
            if (about.id().session() == link.session) {
                onHeard(link);
            }
            Attempt attempt = link.at(about.id().slot());
            if (attempt != null) {
                attempt.receive(about);
            }
        }
    }

    private static void onHeard(Link link) {
        link.onHeard();
        while (link.isFresh() && !link.waiting.isEmpty()) {
            link.waiting.getFirst().send();
        }
    }

    void tick(long nowNanos) {
        for (OpenCall call : List.copyOf(open.values())) {
            if (nowNanos >= call.deadlineNanos) {
                call.abort(CallOutcome.TIMED_OUT);
            } else {
                context.wakeAt(call.deadlineNanos);
            }
        }
        for (Link link : List.copyOf(links.values())) {
            link.sent().forEach(attempt -> attempt.tick(nowNanos));
            for (Attempt attempt : List.copyOf(link.waiting)) {
                int opens = attempt.call.hasAlternative() ? OPENS_MAX_WITH_ALTERNATIVE : OPENS_MAX;
                if (link.hasMissed(attempt.missedBefore + opens, nowNanos)) {
                    attempt.onLost();
                }
            }
            if (!link.waiting.isEmpty()) {
                link.open(nowNanos);
            }
        }
        links.values().removeIf(link -> link.hasExpired(nowNanos));
    }

    boolean isIdle() {
        return links.isEmpty();
    }
}
