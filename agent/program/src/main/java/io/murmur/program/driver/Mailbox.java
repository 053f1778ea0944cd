package io.murmur.program.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.program.Call;
import io.murmur.program.Peer;
import io.murmur.program.Response;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.call.CallMetadata;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.call.Callee;
import io.murmur.protocol.call.Calls;
import io.murmur.protocol.wire.Bytes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A program's messages and calls. The kernel knows the program's calls by negative numbers. */
final class Mailbox {
    private static final int QUEUED_MAX = 4_096;
    private static final Duration TIMEOUT_MAX = Duration.ofNanos(CallRequest.TIMEOUT_NANOS_MAX);
    /** A message counts as being in transit for this long. */
    private static final long TRANSIT_NANOS = 2_000_000_000L;

    private final Queue<Mail> due = new ArrayDeque<>(1);
    /** The accepted calls that have no response yet. */
    private final Map<Long, Call> running = new TreeMap<>();

    private final List<CallEvent.Received> refused = new ArrayList<>();
    private int concurrency;
    private long lastCall;
    private int open;
    private long inTransitUntilNanos = Long.MIN_VALUE;

    /** The argument of a callback. */
    sealed interface Mail {}

    record Message(Peer from, String text) implements Mail {}

    record Received(Call call) implements Mail {}

    record Cancelled(Call call) implements Mail {}

    record Completed(Response response) implements Mail {}

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), UTF_8);
    }

    boolean send(Calls calls, long nowNanos, KnownPeer to, String message) {
        inTransitUntilNanos = nowNanos + TRANSIT_NANOS;
        return calls.send(to.agent(), to.address(), Bytes.utf8(message));
    }

    long call(Calls calls, ProgramHost host, List<Peer> peers, String request, Duration timeout, boolean idempotent) {
        if (!timeout.isPositive() || timeout.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException("a call's timeout must be positive and at most an hour, not " + timeout);
        }
        List<Callee> callees = peers.stream()
                .distinct()
                .map(KnownPeer::of)
                .map(peer -> new Callee(peer.agent(), peer.address()))
                .toList();
        CallRequest call = new CallRequest(
                callees,
                Driver.SERVICE,
                Bytes.utf8(request),
                timeout.toNanos(),
                idempotent ? CallRequest.RUNS_MAX : 1,
                false,
                host.calling(-(lastCall + 1)),
                CallMetadata.NONE);
        open++;
        calls.start(- ++lastCall, call);
        return lastCall;
    }

    void serve(int calls) {
        if (calls < 0 || calls > QUEUED_MAX) {
            throw new IllegalArgumentException("a program takes 0 to " + QUEUED_MAX + " calls at once, not " + calls);
        }
        concurrency = calls;
    }

    boolean respond(Calls calls, ProgramHost host, Call call, CallOutcome outcome, String body) {
        if (!running.containsKey(call.id())) {
            return false;
        }
        boolean sent = calls.respond(call.id(), outcome, Bytes.utf8(body));
        running.remove(call.id());
        host.responded(call.id(), outcome);
        return sent;
    }

    /** Notes an event. It runs inside the kernel, so even a refusal has to wait. */
    void observe(CallEvent event, ProgramHost host) {
        switch (event) {
            case CallEvent.Message message -> {
                if (due.size() < QUEUED_MAX) {
                    due.add(new Message(new KnownPeer(message.from(), message.address()), text(message.body())));
                } else {
                    host.overflowed();
                }
            }
            case CallEvent.Received call when !call.service().equals(Driver.SERVICE) -> {}
            case CallEvent.Received call when running.size() >= concurrency || isForTeam(call) -> refused.add(call);
            case CallEvent.Received call -> {
                Peer from = new KnownPeer(call.caller(), call.address());
                Call accepted = new Call(call.id(), from, text(call.body()), Duration.ofNanos(call.timeoutNanos()));
                running.put(call.id(), accepted);
                due.add(new Received(accepted));
            }
            case CallEvent.Cancelled(long id) -> {
                Call call = running.remove(id);
                if (call != null && !due.remove(new Received(call))) {
                    due.add(new Cancelled(call));
                }
            }
            case CallEvent.Parts _, CallEvent.Credit _, CallEvent.Pinned _ -> {}
            case CallEvent.Completed(long number, CallOutcome outcome, Callee callee, Bytes body, int _) -> {
                if (number < 0) {
                    open--;
                    Peer from = new KnownPeer(callee.id(), callee.address());
                    due.add(new Completed(
                            new Response(-number, from, Response.Outcome.valueOf(outcome.name()), text(body))));
                }
            }
        }
    }

    /** A program would take the team's gateway for its caller. */
    private static boolean isForTeam(CallEvent.Received call) {
        return !call.metadata().principal().isEmpty();
    }

    boolean hasRefusals() {
        return !refused.isEmpty();
    }

    void refuse(Calls calls, ProgramHost host) {
        while (!refused.isEmpty()) {
            CallEvent.Received call = refused.removeLast();
            String refusal = concurrency == 0
                    ? "its program serves no calls"
                    : isForTeam(call) ? "its program serves no teams" : "";
            CallOutcome outcome = refusal.isEmpty() ? CallOutcome.BUSY : CallOutcome.NOT_SERVED;
            var _ = calls.respond(call.id(), outcome, Bytes.utf8(refusal));
            host.responded(call.id(), outcome);
        }
    }

    /** Ends the calls of a program that has stopped, and accepts no others. */
    void abandon(Calls calls, ProgramHost host) {
        concurrency = 0;
        List.copyOf(running.values())
                .forEach(call -> respond(calls, host, call, CallOutcome.UNKNOWN, "its program has stopped"));
    }

    int size() {
        return due.size();
    }

    @Nullable
    Mail poll() {
        return due.poll();
    }

    boolean isIdle(long nowNanos) {
        return open == 0 && nowNanos >= inTransitUntilNanos;
    }
}
