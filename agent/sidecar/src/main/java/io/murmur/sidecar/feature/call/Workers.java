package io.murmur.sidecar.feature.call;

import io.murmur.config.Tags;
import io.murmur.protocol.call.Breaker;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.call.StreamPart;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.service.RegistrationException;
import io.murmur.sidecar.feature.service.Registrations;
import io.murmur.sidecar.feature.service.WorkerInstances;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.trust.access.Caller;
import io.murmur.telemetry.FeatureSignals;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Passes the calls that arrive to this agent's workers, and their responses back. Thread-safe. */
public final class Workers implements Observer {
    public static final int CONCURRENCY_MAX = 1_024;

    private static final int MESSAGE_BYTES_MAX = 4_096;

    /** A caller's cancellation at its deadline can arrive this long before the deadline here. */
    private static final long DEADLINE_SKEW_NANOS = 100_000_000;

    /** The requests that are kept for another worker, in case theirs declines them. */
    private static final int RETAINED_BYTES_MAX = 4 << 20;

    private final Map<Long, Attachment> attached = new LinkedHashMap<>();
    private final Map<Long, ServedCall> serving = new HashMap<>();
    private final FairShare shares = new FairShare();
    private final Set<String> claimed = new HashSet<>();

    private final Map<String, BuiltIn> builtIn = new HashMap<>();
    /** The calls that arrived before the start. */
    private final List<ServedCall> early = new ArrayList<>();

    private FeatureSignals recorder = FeatureSignals.NONE;
    private @Nullable CallCommands commands;
    private @Nullable Registrations registrations;
    private int retainedBytes;
    private boolean stopping;

    /** A service of the agent itself. It is called on the event loop, and responds once, from any thread. */
    public interface BuiltIn {
        void serve(Received call, BiConsumer<CallOutcome, Bytes> respond);
    }

    /** A worker's place at this agent: its instance of a service, and its calls. */
    public final class Attachment {
        private final long id = ThreadLocalRandom.current().nextLong();
        private final String service;
        private final String selector;
        private final int concurrency;
        private final WorkerInstances.Held instance;
        private final Set<Long> calls = new HashSet<>();
        private final Breaker breaker = new Breaker();

        /** Null until it is ready for calls. */
        private @Nullable Worker worker;

        private volatile boolean draining;
        private boolean moving;

        /** Whether it responds on the connection that delivers its calls, and so needs no new one. */
        volatile boolean framed;

        /** The name of the token that attached it; empty if there is none. */
        volatile String tokenName = "";

        private boolean inTeam;

        private Attachment(String service, Tags tags, int concurrency, WorkerInstances.Held instance) {
            this.selector = selector(tags);
            this.service = service;
            this.concurrency = concurrency;
            this.instance = instance;
        }

        public long id() {
            return id;
        }

        boolean isOpenTo(Caller caller) {
            return !caller.isLimited() || (caller.name().equals(tokenName) && caller.mayServe(service));
        }

        public void start(Worker ready) {
            start(ready, () -> {});
        }

        /** No call is offered before {@code announce} runs, and none is refused after it. */
        void start(Worker ready, Runnable announce) {
            boolean late;
            synchronized (Workers.this) {
                announce.run();
                worker = ready;
                attached.put(id, this);
                late = stopping;
            }
            if (late) {
                instance.close();
            }
        }

        /** Withdraws the instance. The worker gets no more calls, and is notified when it has finished the others. */
        public void drain() {
            synchronized (Workers.this) {
                draining = true;
                notifyIfDrained();
            }
            instance.close();
        }

        /** Drains it, and asks it to attach at its job's next gateway meanwhile. */
        void move() {
            synchronized (Workers.this) {
                if (moving) {
                    return;
                }
                moving = true;
                draining = true;
                if (worker != null && !calls.isEmpty()) {
                    worker.move();
                }
            }
            drain();
        }

        /** Continues the calls of a worker that was asked to move on another connection. Returns false for any other. */
        boolean continueOn(Worker channel) {
            synchronized (Workers.this) {
                if (!moving || framed || worker == null) {
                    return false;
                }
                Worker stream = worker;
                framed = true;
                worker = channel;
                stream.drained();
                notifyIfDrained();
                return true;
            }
        }

        private void notifyIfDrained() {
            if (draining && calls.isEmpty() && worker != null) {
                worker.drained();
            }
        }

        /** Withdraws the instance. The outcome of the worker's calls is unknown. */
        public void close(String why) {
            synchronized (Workers.this) {
                attached.remove(id);
                worker = null;
                for (long call : List.copyOf(calls)) {
                    var _ = respond(call, CallOutcome.UNKNOWN, Bytes.utf8(why));
                }
            }
            instance.close();
        }
    }

    synchronized void start(CallCommands started, Registrations own, FeatureSignals signals) {
        recorder = signals;
        commands = started;
        registrations = own;
        early.forEach(call -> send(call, CallOutcome.NOT_SERVED, Bytes.utf8("the agent is starting")));
        early.clear();
    }

    /** Publishes an instance of a service for a worker, which must then start or close it. */
    public Attachment attach(String service, Map<String, String> tags, int concurrency) throws RegistrationException {
        return attach(service, tags, concurrency, "");
    }

    Attachment attach(String service, Map<String, String> tags, int concurrency, String team)
            throws RegistrationException {
        WorkerInstances.Held instance =
                Objects.requireNonNull(registrations).workers().hold(service, tags, team);
        Attachment attachment = new Attachment(service, new Tags(tags), concurrency, instance);
        attachment.inTeam = !team.isEmpty();
        return attachment;
    }

    /** Identifies the workers with these tags. Ids would not do, because a new worker with other tags reuses one. */
    static String selector(Tags tags) {
        CRC32 checksum = new CRC32();
        checksum.update(tags.toString().getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(checksum.getValue());
    }

    /** Serves a name that no application can use. It is not published. */
    public synchronized void serve(String service, BuiltIn handler) {
        builtIn.put(service, handler);
    }

    /** Leaves the calls of a service to another observer, which must respond to them. */
    public synchronized ClaimedCalls claim(String service) {
        claimed.add(service);
        return new ClaimedCalls(recorder, service);
    }

    synchronized @Nullable Attachment find(long id) {
        return attached.get(id);
    }

    /** To a limited token, the calls of other tokens' workers do not exist. */
    private boolean isOpenTo(Caller caller, long call) {
        ServedCall served = serving.get(call);
        return !caller.isLimited()
                || (served != null && served.workers.getLast().isOpenTo(caller));
    }

    synchronized boolean respond(Caller caller, long call, CallOutcome outcome, Bytes body) {
        return isOpenTo(caller, call) && respond(call, outcome, body);
    }

    /**
     * Responds to a call, which frees its place at the worker. Returns false if no worker has it.
     *
     * @param body at most 1 MiB; that of a failure is truncated to 4 KiB
     */
    public synchronized boolean respond(long call, CallOutcome outcome, Bytes body) {
        ServedCall served = serving.remove(call);
        if (served == null) {
            return false;
        }
        Attachment owner = served.workers.getLast();
        owner.calls.remove(call);
        shares.onEnded(served.caller);
        served.wake(false);
        Received request = served.request;
        served.request = null;
        retainedBytes -= request == null ? 0 : request.body().length();
        long nowNanos = System.nanoTime();
        if (!served.cancelled) {
            owner.breaker.onOutcome(outcome, nowNanos);
        }
        boolean declined =
                outcome.isNotStarted() && served.parts == 0 && !served.cancelled && nowNanos < served.deadlineNanos;
        if (!declined
                || request == null
                || !offer(
                        served,
                        request.with(request.traceparent(), served.deadlineNanos - nowNanos),
                        matching(request))) {
            send(
                    served,
                    outcome,
                    outcome == CallOutcome.OK ? body : body.part(0, Math.min(body.length(), MESSAGE_BYTES_MAX)));
        }
        owner.notifyIfDrained();
        return true;
    }

    /** Sends a part of a response, unless its call has ended. One beyond the window fails the call. */
    synchronized void emit(Caller caller, long call, StreamPart part, IntConsumer onCredit) {
        ServedCall served = serving.get(call);
        if (served == null || served.cancelled || !isOpenTo(caller, call)) {
            return;
        }
        CallCommands kernel = Objects.requireNonNull(commands);
        if (served.isWindowFull()) {
            kernel.submit(calls -> calls.respond(
                    call, CallOutcome.FAILED, Bytes.utf8("the worker sent a part without waiting for room")));
            cancel(call);
        } else {
            served.add(part, onCredit);
            kernel.submit(calls -> calls.emit(call, part));
        }
    }

    /** Sends the part with this index, unless it repeats an earlier one. Returns {@link ServedCall#room}. */
    synchronized CompletableFuture<Boolean> emitAt(Caller caller, long call, int index, StreamPart part)
            throws ApiException {
        ServedCall served = serving.get(call);
        if (served == null || !isOpenTo(caller, call)) {
            return CompletableFuture.completedFuture(false);
        }
        if (index == served.parts) {
            emit(caller, call, part, _ -> {});
        } else if (index != served.parts - 1 && !served.cancelled) {
            throw ApiException.badRequest("the next part is " + served.parts + ", not " + index);
        }
        return served.room();
    }

    private void send(ServedCall call, CallOutcome outcome, Bytes body) {
        if (commands == null) {
            early.add(call);
        } else {
            commands.submit(calls -> calls.respond(call.id, outcome, body));
            call.signals.responded(outcome);
        }
    }

    @Override
    public void event(Event event) {
        if (event instanceof Received call) {
            dispatch(call);
        } else if (event instanceof CallEvent.Cancelled(long call)) {
            cancel(call);
        } else if (event instanceof CallEvent.Credit(long call, int cost)) {
            credit(call, cost);
        }
    }

    private synchronized void credit(long call, int cost) {
        Optional.ofNullable(serving.get(call)).ifPresent(served -> served.credit(cost));
    }

    private synchronized void cancel(long call) {
        ServedCall served = serving.get(call);
        Worker worker = served == null ? null : served.workers.getLast().worker;
        if (served != null && worker != null) {
            if (served.deadlineNanos - System.nanoTime() < DEADLINE_SKEW_NANOS) {
                served.workers.getLast().breaker.onOutcome(CallOutcome.TIMED_OUT, System.nanoTime());
            }
            served.cancelled = true;
            served.signals.cancel();
            served.wake(false);
            worker.cancel(call);
        }
    }

    private synchronized void dispatch(Received received) {
        if (claimed.contains(received.service())) {
            return;
        }
        long nowNanos = System.nanoTime();
        ServedCall served = new ServedCall(received, CallSignals.serving(recorder, received), nowNanos);
        BuiltIn handler = builtIn.get(received.service());
        if (handler != null) {
            handler.serve(received, (outcome, body) -> send(served, outcome, body));
            return;
        }
        List<Attachment> matching = matching(received);
        if (matching.isEmpty()) {
            send(served, CallOutcome.NOT_SERVED, Bytes.utf8(describeServices(received)));
            return;
        }
        int free = 0;
        for (Attachment each : matching) {
            free += each.concurrency - each.calls.size();
        }
        if (free <= shares.reservedAgainst(served.caller, nowNanos)
                || !offer(served, served.signals.forWorker(received), matching)) {
            shares.onRefused(served.caller, nowNanos);
            send(served, CallOutcome.BUSY, Bytes.NONE);
        }
    }

    /** Returns the workers that may take a call, best first. There are none if its service is ambiguous. */
    private List<Attachment> matching(Received call) {
        List<Attachment> matching = new ArrayList<>(1);
        for (Attachment each : attached.values()) {
            if (!each.draining
                    && !stopping
                    // A call that names no service is meant for the agent's owner, and must not reach a team.
                    && (call.service().isEmpty() ? !each.inTeam : call.service().equals(each.service))
                    && (call.selector().isEmpty() || call.selector().equals(each.selector))) {
                matching.add(each);
            }
        }
        if (matching.size() > 1) {
            if (matching.stream().anyMatch(each -> !each.service.equals(matching.get(0).service))) {
                return List.of();
            }
            long nowNanos = System.nanoTime();
            matching.sort(Comparator.comparing((Attachment each) -> each.breaker.state(nowNanos))
                    .thenComparingInt(each -> each.calls.size()));
            if (matching.getFirst().breaker.state(nowNanos) != Breaker.State.OPEN) {
                matching.removeIf(each -> each.breaker.state(nowNanos) == Breaker.State.OPEN);
            }
        }
        return matching;
    }

    private boolean offer(ServedCall served, Received call, List<Attachment> matching) {
        for (Attachment each : matching) {
            if (each.calls.size() < each.concurrency
                    && !served.workers.contains(each)
                    && each.worker != null
                    && each.worker.offer(call)) {
                each.calls.add(call.id());
                each.breaker.onAttempt(System.nanoTime());
                served.workers.add(each);
                serving.put(call.id(), served);
                shares.onStarted(served.caller);
                if (matching.size() > 1 && retainedBytes + call.body().length() <= RETAINED_BYTES_MAX) {
                    served.request = call;
                    retainedBytes += call.body().length();
                }
                return true;
            }
        }
        return false;
    }

    private String describeServices(Received call) {
        if (stopping) {
            return "the agent is stopping";
        }
        Set<String> served = new TreeSet<>(claimed);
        attached.values().stream().filter(each -> !each.draining).forEach(each -> served.add(each.service));
        if (served.isEmpty() || !call.metadata().principal().isEmpty()) { // a team must not learn other names
            return "no worker is running";
        }
        return (call.service().isEmpty() ? "name a service" : "that worker is not running") + "; it serves "
                + String.join(", ", served);
    }

    /** Counts the calls whose response somebody awaits. */
    synchronized int running() {
        return (int) serving.values().stream().filter(call -> !call.cancelled).count();
    }

    /** Withdraws all instances, and refuses further calls. The workers stay connected, to finish the others. */
    void stop() {
        synchronized (this) {
            stopping = true;
        }
        attachments().forEach(each -> each.instance.close());
    }

    /** Gives a job's workers no more calls, and returns whether they can finish the others without new connections. */
    public boolean move(Caller job) {
        List<Attachment> own = attachments().stream()
                .filter(each -> each.tokenName.equals(job.name()))
                .toList();
        own.forEach(Attachment::move);
        synchronized (this) {
            return own.stream().allMatch(each -> each.framed || each.calls.isEmpty());
        }
    }

    /** Detaches every worker. */
    void closeAll() {
        attachments().forEach(each -> each.close("its agent stopped"));
    }

    private synchronized List<Attachment> attachments() {
        return List.copyOf(attached.values());
    }
}
